#include "gui/operate/pair/pair_page.h"

#include "base/edit/line_diff.h"
#include "base/text.h"
#include "base/text_file.h"
#include "convert/selection.h"
#include "deploy/pair_files.h"
#include "gui/kit/platform/async.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/export/annotated_file_view.h"
#include "gui/operate/pair/pair_picture.h"
#include "gui/operate/pair/pair_summary_view.h"
#include "gui/operate/pair/patch_buttons.h"
#include "pairing/design_patch.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QLineEdit>
#include <QRadioButton>
#include <QScrollArea>
#include <QShortcut>

#include <algorithm>
#include <set>

namespace halab::app {

struct PairPage::Outcome {
    pairing::PairResult result = {};
    FilePatch patch = {};
    lab::picture::DiagramSheet sheet = {};
    std::vector<std::string> omissions = {}; ///< The edits of the design that the patch lacks.
};

namespace {

/// Appends the changed lines of a file, each part below a few unchanged ones. Their reasons point into `reasons`.
void annotateFile(const FilePatch::File& file, const std::vector<std::string>& reasons, edit::AnnotatedLines& out)
{
    using enum edit::AnnotatedLine::Origin;
    constexpr int context = 3;
    const auto lines = edit::splitLines(decodeTextFile(file.after));
    int shown = 0;
    for (const edit::DiffHunk& hunk :
        edit::findHunks(lines, edit::splitLines(decodeTextFile(file.before.value_or(""))))) {
        if (hunk.from - context > shown)
            out.push_back({.text = "…"});
        for (shown = std::max(shown, hunk.from - context); shown < hunk.to; ++shown) {
            const auto index = std::size_t(shown);
            out.push_back({.text = file.secretLines.mask(lines[index]), .origin = Unchanged});
            if (shown >= hunk.from)
                out.back().origin = shown - hunk.from < hunk.originalTo - hunk.originalFrom ? Changed : Added;
            if (index < reasons.size())
                out.back().reason.text = reasons[index];
        }
    }
}

/// Returns what one of HA Lab's own files is for, or an empty string for a file of the deployment.
QString describeSavedFile(const std::string& path)
{
    if (path == deploy::pairStepsFileName)
        return PairPage::tr("the steps of the rollout");
    if (path == deploy::pairScriptFileName)
        return PairPage::tr("copies your later changes to the second machine");
    return path == deploy::pairRecordFileName ? PairPage::tr("lets halab pair --undo take the pair back") : QString();
}

FilePatch withoutSavedFiles(FilePatch patch)
{
    std::erase_if(patch.files, [](const auto& file) { return !describeSavedFile(file.first).isEmpty(); });
    return patch;
}

/// Lists the changed files, then the new ones, and then one line for each of HA Lab's own.
edit::AnnotatedLines annotatePatch(const FilePatch& patch, pairing::LineReasons& reasons)
{
    edit::AnnotatedLines out;
    const FilePatch deployed = withoutSavedFiles(patch);
    for (const bool exists : {true, false})
        for (const auto& [path, file] : deployed.files)
            if (file.before.has_value() == exists) {
                out.push_back({.text = "# " + path});
                annotateFile(file, reasons[path], out);
                out.emplace_back();
            }
    for (const auto& [path, file] : patch.files)
        if (!deployed.files.contains(path))
            out.push_back({.text = "# " + path + ": " + describeSavedFile(path).toStdString()});
    return out;
}

/// Returns true if the files put the servers on one machine, so that the user can choose to add another.
bool isOnOneMachine(const deploy::Deployment& deployment)
{
    std::set<std::string> machines;
    for (const deploy::DeployedServer& server : deployment.servers)
        if (server.kind != deploy::ServerKind::Other && !server.machine.empty())
            machines.insert(server.machine);
    return machines.size() == 1;
}

/// Returns `files` with the edits of `design`, and adds a sentence to `omissions` for each that has no place in them.
std::shared_ptr<OwnFiles> withDesignEdits(
    std::shared_ptr<OwnFiles> files, const lab::ClusterDesign& design, std::vector<std::string>& omissions)
{
    const auto edits = pairing::makePatchWithoutReplicas(files->input(), design);
    if (edits)
        omissions = edits->omissions;
    if (edits && edits->files.empty())
        return files;
    auto edited = edits ? files->withTexts(edits->files) : std::unexpected(edits.error());
    if (edited)
        return std::make_shared<OwnFiles>(std::move(*edited));
    omissions = {PairPage::tr("Your edits in the window, because of this error: %1")
                     .arg(QString::fromStdString(edited.error().toString()))
                     .toStdString()};
    return files;
}

} // namespace

PairPage::PairPage(QWidget* parent)
    : QWidget(parent)
    , m_picture(new PairPicture(this))
    , m_diff(new AnnotatedFileView(this))
{
    setObjectName(QStringLiteral("pairPage"));
    auto* column = makeTightColumn(this);
    column->addWidget(makeTopBar());
    m_picture->setAccessibleName(tr("Topology of the pair"));
    m_fileList = new WrapLabel(this);
    m_fileList->setContentsMargins(18, 8, 14, 8);
    auto* changes = new QVBoxLayout;
    changes->addWidget(m_picture, 1);
    changes->addWidget(m_fileList);
    changes->addWidget(makeHairline(this));
    changes->addWidget(m_diff, 1);
    auto* scroll = new QScrollArea(this);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* panel = new QFrame(scroll);
    panel->setObjectName(QStringLiteral("guidePanel"));
    m_side = new QVBoxLayout(panel);
    m_side->setContentsMargins(16, 12, 16, 12);
    m_side->addWidget(m_form = makeForm(panel));
    m_side->addWidget(m_status = new WrapLabel(panel));
    m_status->setObjectName(QStringLiteral("pairStatus"));
    m_side->addWidget(m_omissions = makePlainLabel({}, "pending", panel));
    m_omissions->setObjectName(QStringLiteral("pairOmissions"));
    m_side->addStretch(1);
    scroll->setWidget(panel);
    m_body = new QHBoxLayout;
    m_body->addLayout(changes, 2);
    m_body->addWidget(scroll, 1);
    column->addLayout(m_body, 1);
    m_updateTimer.setSingleShot(true);
    m_updateTimer.setInterval(std::chrono::milliseconds{500}); // until the user stops typing
    connect(&m_updateTimer, &QTimer::timeout, this, &PairPage::startUpdate);
    new QShortcut(Qt::Key_Escape, this, this, &PairPage::backRequested, Qt::WidgetWithChildrenShortcut);
    connect(m_buttons, &PatchButtons::failed, this, [this, scroll](const QString& message) {
        showStatus(message, "error");
        scroll->ensureWidgetVisible(m_status);
    });
    connect(m_buttons, &PatchButtons::applied, this, [this, scroll](const QString& message) {
        m_form->setEnabled(false);
        const QString next = tr("Your servers still run as before. Follow the steps in %1.")
                                 .arg(QLatin1String(deploy::pairStepsFileName));
        showStatus(addBreakHints(message) + (m_savesSteps ? u' ' + next : QString()), "ok");
        scroll->ensureWidgetVisible(m_status);
        Q_EMIT filesChanged();
    });
}

PairPage::~PairPage() { *m_isWanted = false; }

QWidget* PairPage::makeTopBar()
{
    auto [bar, row] = makePageBar(this, "topBar", {14, 9, 14, 9});
    auto* back = makeIconButton(bar, "pairBack", tr("Back to the lab"), QStringLiteral("Esc"));
    const auto applyTheme = [back] { back->setIcon(symbolIcon(Symbol::Back, Theme::instance().colors().text)); };
    applyTheme();
    connect(&Theme::instance(), &Theme::changed, back, applyTheme);
    connect(back, &QToolButton::clicked, this, &PairPage::backRequested);
    auto* title = new ElidedLabel(bar);
    title->setText(tr("Make it a pair"));
    title->setProperty("role", "title");
    m_subtitle = new ElidedLabel(bar);
    m_subtitle->setProperty("role", "muted");
    row->addWidget(back);
    row->addWidget(title);
    row->addWidget(m_subtitle, 1);
    row->addWidget(m_buttons = new PatchButtons(bar));
    return bar;
}

QWidget* PairPage::makeForm(QWidget* parent)
{
    auto* form = new QWidget(parent);
    const auto makeField = [&](const char* name, const QString& label) {
        auto* field = new QLineEdit(form);
        field->setObjectName(QLatin1String(name));
        field->setAccessibleName(label);
        field->setPlaceholderText(label);
        connect(field, &QLineEdit::textChanged, this, &PairPage::scheduleUpdate);
        return field;
    };
    m_machines = new QWidget(form);
    auto* question = makePlainLabel(tr("Where does the second one run?"), "title", m_machines);
    auto* choices = new QVBoxLayout(m_machines);
    choices->setContentsMargins(0, 0, 0, 0);
    choices->addWidget(question);
    choices->addWidget(m_sameMachine = new QRadioButton(tr("On the same machine"), m_machines));
    choices->addWidget(m_secondMachine = new QRadioButton(tr("On a second machine"), m_machines));
    m_secondMachine->setObjectName(QStringLiteral("pairSecondMachine"));
    connect(m_secondMachine, &QRadioButton::toggled, this, &PairPage::scheduleUpdate);
    auto* addresses = new QHBoxLayout;
    choices->addLayout(addresses);
    addresses->addWidget(m_firstAddress = makeField("pairFirstAddress", tr("IP address of yours")));
    addresses->addWidget(m_secondAddress = makeField("pairSecondAddress", tr("IP address of the new one")));
    auto* column = new QVBoxLayout(form);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_machines);
    column->addWidget(m_onlyAlertmanager = new QCheckBox(tr("Add only a second Alertmanager"), form));
    m_onlyAlertmanager->setObjectName(QStringLiteral("pairOnlyAlertmanager"));
    connect(m_onlyAlertmanager, &QCheckBox::toggled, this, &PairPage::scheduleUpdate);
    column->addWidget(m_heartbeat = makeField("pairHeartbeat", tr("URL for a heartbeat (optional)")));
    return form;
}

void PairPage::resizeEvent(QResizeEvent* event)
{
    constexpr int wideWidthMinEm = 64;
    QWidget::resizeEvent(event);
    const bool isWide = width() >= wideWidthMinEm * Theme::letter();
    m_body->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::BottomToTop);
    m_body->setStretch(1, isWide ? 1 : 3);
    m_picture->setMaximumHeight(isWide ? QWIDGETSIZE_MAX : 0);
}

void PairPage::showFiles(std::shared_ptr<OwnFiles> opened, std::shared_ptr<OwnFiles> current)
{
    if (opened != m_opened) {
        m_sameMachine->setChecked(true);
        m_onlyAlertmanager->setChecked(false);
        m_heartbeat->clear();
    }
    m_opened = std::move(opened);
    m_current = std::move(current);
    m_design.reset();
    m_subtitle->setText(sanitizeLine(m_opened->title()));
    const auto selected = convert::selectDeployment(m_current->input());
    const deploy::Deployment& deployment = selected ? selected->deployment : m_current->deployment();
    m_machines->setVisible(isOnOneMachine(deployment));
    m_onlyAlertmanager->setVisible(deployment.serversOfKind(deploy::ServerKind::Prometheus).size() == 1 &&
        deployment.serversOfKind(deploy::ServerKind::Alertmanager).size() == 1);
    m_form->setEnabled(true);
    showOutcome({});
    scheduleUpdate();
    (m_machines->isHidden() ? static_cast<QWidget*>(m_heartbeat) : m_sameMachine)->setFocus();
}

void PairPage::setDesign(const lab::ClusterDesign& design)
{
    m_design = std::make_shared<const lab::ClusterDesign>(design);
    scheduleUpdate();
}

void PairPage::scheduleUpdate()
{
    *m_isWanted = false;
    m_buttons->setPatch({});
    delete std::exchange(m_summary, nullptr);
    for (auto* field : {m_firstAddress, m_secondAddress})
        field->setVisible(m_secondMachine->isChecked());
    showStatus(tr("Trying the pair in a simulation…"), "muted");
    m_updateTimer.start();
}

void PairPage::startUpdate()
{
    pairing::PairOptions options{.heartbeatUrl = m_heartbeat->text().trimmed().toStdString()};
    if (m_secondMachine->isChecked())
        options.machines = {
            m_firstAddress->text().trimmed().toStdString(), m_secondAddress->text().trimmed().toStdString()};
    if (m_onlyAlertmanager->isChecked())
        options.kinds = {deploy::ServerKind::Alertmanager};
    if (const auto valid = pairing::validateOptions(options); !valid)
        return showStatus(sanitizeLine(valid.error().message), "error");
    if (!m_design)
        return;
    m_isWanted = std::make_shared<std::atomic<bool>>(true);
    const auto work = [opened = m_opened, repaired = m_current, design = m_design, options, isWanted = m_isWanted] {
        std::vector<std::string> omissions;
        const auto current = withDesignEdits(repaired, *design, omissions);
        Outcome out{
            pairing::makePair(current->input(), options, [&](std::size_t, std::size_t) { return isWanted->load(); })};
        if (!out.result.problem.empty() || !*isWanted)
            return out;
        auto texts = out.result.files;
        texts.insert(current->texts().begin(), current->texts().end());
        auto patch = makePairPatch(opened->originals(), texts, out.result);
        if (!patch)
            return Outcome{{.problem = patch.error().toString()}};
        out.patch = std::move(*patch);
        out.omissions = std::move(omissions);
        out.sheet = buildPairSheet(out.result);
        return out;
    };
    runAsync(this, work, [this, isWanted = m_isWanted](const Outcome& outcome) {
        if (*isWanted)
            showOutcome(outcome);
    });
}

void PairPage::showOutcome(const Outcome& outcome)
{
    const pairing::PairResult& result = outcome.result;
    const bool works = result.problem.empty();
    auto reasons = result.reasons;
    showStatus(sanitizeText(works ? result.headline : result.problem), works ? "" : "error");
    m_omissions->setText(tr("Not in the patch:") + sanitizeText("\n• " + joined(outcome.omissions, "\n• ")));
    m_omissions->setVisible(!outcome.omissions.empty());
    m_picture->setSheet(outcome.sheet);
    const bool isFinishedPair = works && !result.headline.empty() && outcome.patch.files.empty();
    m_fileList->setVisible(!isFinishedPair);
    m_diff->setVisible(!isFinishedPair);
    m_fileList->setText(
        result.manualLines.empty() ? sanitizeLine(withoutSavedFiles(outcome.patch).summarize()) : tr("By hand"));
    m_savesSteps = outcome.patch.files.contains(deploy::pairStepsFileName);
    m_diff->show(tr("Changed lines"),
        works ? annotatePatch(outcome.patch, reasons) : edit::linesOf(joined(result.manualLines, "\n")), false);
    delete std::exchange(m_summary, makePairSummaryView(result, m_side->parentWidget()));
    m_side->insertWidget(m_side->count() - 1, m_summary);
    m_buttons->setPatch(outcome.patch);
}

void PairPage::showStatus(const QString& text, const char* role)
{
    m_status->setText(text);
    setLook(m_status, "role", QString::fromLatin1(role));
}

} // namespace halab::app
