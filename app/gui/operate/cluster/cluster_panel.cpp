#include "gui/operate/cluster/cluster_panel.h"

#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "convert/deployment_patch.h"
#include "convert/imported_cluster.h"
#include "explain/teaching_exercise.h"
#include "gui/kit/platform/async.h"
#include "gui/kit/platform/browser_texts.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/finding_card.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/finding_highlights.h"
#include "gui/operate/cluster/missing_files.h"
#include "gui/operate/cluster/node_changes.h"
#include "gui/operate/cluster/source_file_dialog.h"
#include "gui/session/lab_controller.h"
#include "host/vocabulary.h"
#include "lab/design_state.h"
#include "lint/rule_table.h"
#include "pairing/pair.h"

#include <QFileInfo>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>
#include <array>
#include <functional>
#include <ranges>
#include <set>

namespace halab::app {

using lint::Severity;

namespace {

bool isSinglePointOfFailure(const lint::CheckFinding& finding)
{
    return finding.rule == lint::singleReplica.id || lint::ruleOf(finding).isAboutPlacement;
}

/// Returns the user's `files` with the edits of `design`, or else the design's own `labFiles`. Either is checked.
Result<OwnFiles> checkDesign(const std::shared_ptr<OwnFiles>& files, const lab::ClusterDesign& design,
    const std::map<std::string, std::string>& labFiles)
{
    if (files)
        if (const auto patch = convert::makeDeploymentPatch(files->input(), design); patch && patch->omissions.empty())
            return files->withTexts(patch->files);
    return OwnFiles::fromLabFiles(labFiles);
}

} // namespace

ClusterPanel::ClusterPanel(LabController& controller, QWidget* parent)
    : QFrame(parent)
    , m_controller(controller)
{
    setObjectName(QStringLiteral("guidePanel")); // replaces the guide and shares its style
    auto* column = makeTightColumn(this);
    column->addWidget(makeMissingFilesNote());
    auto* headRow = new QHBoxLayout;
    headRow->setContentsMargins(0, 10, 8, 2);
    auto* headBox = new QWidget(this);
    auto* head = new FlowLayout(headBox, 6, 4); // the counts wrap below a long heading
    headRow->addWidget(headBox);
    auto* heading = makeLineLabel(tr("Advice"), "section", this);
    head->addWidget(heading);
    for (const char* meaning : {"alert", "pending", "gossip"}) {
        auto* chip = new QLabel(this);
        chip->setProperty("meaning", QString::fromLatin1(meaning));
        m_severityChips << chip;
        head->addWidget(chip);
    }
    m_scroll = makeVerticalScrollArea(this);
    m_list = new QWidget;
    m_column = new QVBoxLayout(m_list);
    m_column->setContentsMargins(12, 2, 8, 12);
    m_column->setSpacing(6);
    m_noFindingsLabel = makePlainLabel({}, "muted", m_list);
    m_noFindingsLabel->setObjectName(QStringLiteral("noFindings"));
    m_showHintsButton = new QPushButton(this);
    m_showHintsButton->setObjectName(QStringLiteral("showHints"));
    m_notes = makePlainLabel({}, "muted", m_list);
    m_notes->setObjectName(QStringLiteral("clusterNotes"));
    m_notes->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_notes->setContentsMargins(0, 6, 0, 0);
    m_coverage = makePlainLabel({}, "muted", m_list);
    m_coverage->setObjectName(QStringLiteral("coverage"));
    m_coverage->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_coverage->setContentsMargins(0, 6, 0, 0);
    m_noFindingsLabel->setContentsMargins(0, 2, 0, 2);
    m_showNotesButton = new QPushButton(this);
    m_showNotesButton->setObjectName(QStringLiteral("showNotes"));
    m_showNotesButton->setCheckable(true);
    connect(m_showNotesButton, &QPushButton::toggled, m_notes, &QWidget::setVisible);
    m_timingNote = makePlainLabel({}, "muted", m_list);
    m_timingNote->setObjectName(QStringLiteral("timingNote"));
    m_timingNote->setContentsMargins(0, 6, 0, 2);
    m_column->addLayout(headRow);
    m_column->addWidget(m_noFindingsLabel);
    m_column->addWidget(m_showHintsButton);
    m_column->addWidget(m_coverage);
    m_column->addWidget(m_timingNote);
    m_column->addWidget(m_showNotesButton);
    m_column->addWidget(m_notes);
    m_column->addStretch(1);
    m_scroll->setWidget(m_list);
    column->addWidget(m_scroll, 1);
    column->addWidget(makeHairline(this));
    column->addWidget(makeFooter());
    connect(m_showHintsButton, &QPushButton::clicked, this, [this] {
        m_showHintsButton->hide();
        FindingCard* first = nullptr;
        for (auto* card : m_cards) {
            if (card->isHidden() && first == nullptr)
                first = card;
            card->show();
        }
        if (first != nullptr)
            selectFinding(first);
    });
    constexpr int lintDelayMs = 400; // coalesces changes to several nodes
    m_lintTimer.setSingleShot(true);
    m_lintTimer.setInterval(lintDelayMs);
    connect(&m_lintTimer, &QTimer::timeout, this, &ClusterPanel::lintDesign);
    connect(&controller, &LabController::labModified, this, &ClusterPanel::scheduleLint);
    connect(&Theme::instance(), &Theme::changed, this, &ClusterPanel::applyTheme);
    applyTheme();
}

QWidget* ClusterPanel::makeMissingFilesNote()
{
    auto* box = new QWidget(this);
    auto* card = makeCardBox(box, "warning");
    m_missingFilesNote = new WrapLabel(card);
    m_missingFilesNote->setObjectName(QStringLiteral("missingFiles"));
    (new QVBoxLayout(card))->addWidget(m_missingFilesNote);
    (new QVBoxLayout(box))->addWidget(card);
    box->layout()->setContentsMargins(12, 12, 12, 0);
    box->hide();
    return box;
}

void ClusterPanel::showMissingFiles()
{
    constexpr qsizetype listedMax = 5;
    const auto names = m_isFromFiles ? missingFiles(m_current.files->input()) : QStringList();
    const auto listedNames =
        names.mid(0, listedMax).join(QStringLiteral(", ")) + (names.size() > listedMax ? ", …" : "");
    const auto count =
        I18n::tr("%n file is missing: drop the whole folder.|%n files are missing: drop the whole folder.", nullptr,
            int(names.size()));
    m_missingFilesNote->setText(sanitizeLine(count) + u'\n' +
        tr("Without %1, this cluster does not behave like yours.").arg(addBreakHints(sanitizeLine(listedNames))));
    m_missingFilesNote->parentWidget()->parentWidget()->setVisible(!names.isEmpty());
}

QWidget* ClusterPanel::makeFooter()
{
    auto* box = new QWidget(this);
    auto* row = FlowLayout::createWithMargins(box, 6, {14, 8, 12, 8});
    m_pairButton = makePushButton(this, "makePair", tr("Make it a pair"));
    connect(m_pairButton, &QPushButton::clicked, this, &ClusterPanel::pairRequested);
    row->addWidget(m_pairButton);
    m_patchButton = makePushButton(this, "applyToFiles", tr("Apply to my files…"));
    connect(m_patchButton, &QPushButton::clicked, this, &ClusterPanel::patchRequested);
    m_openButton = new QPushButton(this);
    m_openButton->setObjectName(QStringLiteral("openOthers"));
    m_openButton->setToolTip(tr("Ctrl+O"));
    row->addWidget(m_patchButton);
    row->addWidget(m_openButton);
    connect(m_openButton, &QPushButton::clicked, this, &ClusterPanel::openFilesRequested);
    return box;
}

void ClusterPanel::setCluster(const ClusterStart& start)
{
    m_original = m_current = start;
    m_isFromFiles = start.files != nullptr;
    m_snapshot.reset();
    m_checked = start.files;
    ++m_generation;
    m_lintTimer.stop();
    m_explainedRules.clear();
    m_pairButton->setVisible(m_isFromFiles && !start.files->isLab() &&
        (std::ranges::any_of(start.files->findings(), pairing::isRepairedByPair) ||
            start.files->deployment().serversOfKind(deploy::ServerKind::Alertmanager).size() > 1));
    m_patchButton->setVisible(m_isFromFiles);
    m_openButton->setText(start.files ? tr("Open other files…") : tr("Open files…"));
    showMissingFiles();
    showFindings();
    addNotes();
}

void ClusterPanel::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    if (std::exchange(m_snapshot, snapshot))
        return;
    const auto folder = QString::fromStdString(m_controller.options().labFolder);
    m_patchButton->setVisible(
        m_isFromFiles || QFileInfo::exists(folder + u'/' + QLatin1String(convert::importedFromFileName)));
    if (!m_isFromFiles || !m_current.restoredFiles.empty())
        scheduleLint();
}

void ClusterPanel::setRunsFaster(bool runsFaster)
{
    m_timingNote->setText(runsFaster
            ? tr("The lab runs with short intervals. The verdict and the export do not use them.")
            : tr("The lab runs with the intervals of its files, so an alert can take minutes."));
}

void ClusterPanel::scheduleLint()
{
    ++m_generation;
    m_lintTimer.start();
}

void ClusterPanel::lintDesign()
{
    m_controller.fetchLabFiles(
        this, [this, generation = m_generation](const std::map<std::string, std::string>& labFiles) {
            m_controller.fetchDesign(this, [this, generation, labFiles](const lab::DesignState& state) {
                const auto files = m_isFromFiles ? m_current.files : nullptr;
                runAsync(
                    this, [files, labFiles, design = state.design] { return checkDesign(files, design, labFiles); },
                    [this, generation](const Result<OwnFiles>& checked) {
                        if (checked && generation == m_generation)
                            showCheckedFiles(std::make_shared<OwnFiles>(*checked));
                    });
            });
        });
}

void ClusterPanel::showCheckedFiles(const std::shared_ptr<OwnFiles>& files)
{
    const auto previous = std::exchange(m_checked, files);
    if (!m_isFromFiles)
        m_current.files = files;
    if (!previous || previous->texts() != files->texts())
        showFindings();
}

void ClusterPanel::addSection(QWidget* section) { m_column->insertWidget(0, section); }

void ClusterPanel::addFixedSection(QWidget* section)
{
    auto* column = qobject_cast<QVBoxLayout*>(layout());
    column->insertWidget(column->indexOf(m_scroll) + 1, section);
}

void ClusterPanel::setExplainedRules(std::set<std::string> rules)
{
    if (std::exchange(m_explainedRules, std::move(rules)) != m_explainedRules)
        showFindings();
}

void ClusterPanel::showFindings()
{
    for (auto* card : m_cards) {
        card->hide();
        card->deleteLater();
    }
    m_cards.clear();
    highlightFinding(nullptr); // a deleted card reports no end of its hover
    auto findings = m_checked ? m_checked->findings() : std::vector<lint::CheckFinding>{};
    // A repair of the user's own files stays on offer, because the verdict's fix changes only the running nodes.
    std::erase_if(findings, [&](const lint::CheckFinding& finding) {
        return m_explainedRules.contains(finding.rule) && !(m_isFromFiles && finding.repair);
    });
    for (auto& finding : findings)
        if (const auto exercise = explain::formatExerciseReference(finding.rule); !exercise.empty())
            finding.fix += "\n" + exercise;
    for (auto& finding : findings) // after an edit that no patch can hold, the design is checked as a lab
        if (m_isFromFiles && m_checked->isLab() && !start().files->isLab() && !finding.repair &&
            finding.location.file.ends_with("lab.yaml"))
            finding.location = {};
    // By harm: errors, then what lets one failure lose all alerts, then the other warnings and hints.
    std::ranges::stable_sort(findings, {}, [](const lint::CheckFinding& finding) {
        return std::tuple(finding.severity != Severity::Error, !isSinglePointOfFailure(finding), finding.severity);
    });
    const auto isHideableHint = [](const lint::CheckFinding& finding) {
        return finding.severity == Severity::Hint && !isSinglePointOfFailure(finding);
    };
    const auto hints = int(std::ranges::count_if(findings, isHideableHint));
    const int count = int(findings.size());
    int number = 0;
    for (const auto& finding : findings) {
        auto* card = new FindingCard(finding, FindingCard::Style::Collapsible, m_list);
        card->setListPosition(++number, count);
        card->setExcerpt(sourceExcerpt(*m_checked, finding.location));
        card->showFileButton()->setVisible(m_checked->texts().contains(finding.location.file));
        card->header()->installEventFilter(this);
        card->header()->setFocusPolicy(number == 1 ? Qt::StrongFocus : Qt::ClickFocus); // the list is a single tab stop
        // Hide multiple hints behind a button if there are more severe findings.
        card->setVisible(!isHideableHint(finding) || hints == count || hints == 1);
        connect(card, &FindingCard::expandedChanged, this, [this, card](bool open) {
            if (open)
                selectFinding(card);
            else
                highlightFinding(nullptr);
        });
        connect(card, &FindingCard::hovered, this,
            [this, card](bool isHovered) { highlightFinding(isHovered ? card : nullptr); });
        connect(card, &FindingCard::repairRequested, this, [this, card] { repairFinding(card); });
        connect(card, &FindingCard::showFileRequested, this, [this, card] { showFile(card); });
        m_column->insertWidget(m_column->indexOf(m_noFindingsLabel), card);
        m_cards << card;
    }
    m_showHintsButton->setText(tr("Show %1 hints").arg(hints));
    m_showHintsButton->setVisible(hints > 1 && hints < count);
    m_noFindingsLabel->setVisible(count == 0 && (!m_snapshot || !m_snapshot->nodes.empty()));
    showCoverage();
    showSeverityCounts();
}

void ClusterPanel::showCoverage()
{
    constexpr std::size_t gapsMax = 30;
    const auto coverage = m_checked ? m_checked->coverage() : lint::CheckCoverage{};
    const bool isFullyChecked = m_checked && coverage.gaps.empty();
    m_noFindingsLabel->setText(!m_checked ? tr("Not checked yet.")
            : isFullyChecked              ? tr("There is no further advice.")
                                          : tr("There is no further advice, but not everything could be checked."));
    QStringList lines;
    // In a design, the picture shows which servers belong together.
    for (const auto& sentence : m_isFromFiles ? lint::describeCheckedGroups(coverage) : std::vector<std::string>())
        lines << sanitizeLine(sentence);
    if (!coverage.gaps.empty())
        lines << tr("Not checked:");
    std::set<std::string> affectedRules;
    for (const auto& gap : coverage.gaps)
        affectedRules.insert(gap.rules.begin(), gap.rules.end());
    for (std::size_t i = 0; i < std::min(coverage.gaps.size(), gapsMax); ++i) {
        auto listed = coverage.gaps[i].listed;
        if (m_checked->isLab())
            listed.gap.location = {}; // the user has never seen the generated files
        lines << sanitizeLine(deploy::formatGapLine(listed));
    }
    if (coverage.gaps.size() > gapsMax)
        lines << tr("halab check lists the other %1.").arg(coverage.gaps.size() - gapsMax);
    if (!affectedRules.empty())
        lines << sanitizeLine(lint::describeIncompleteRules({affectedRules.begin(), affectedRules.end()}));
    m_coverage->setText(addBreakHints(adaptTextForPlatform(lines.join(QStringLiteral("\n\n")))));
    m_coverage->setVisible(!lines.isEmpty());
}

void ClusterPanel::showSeverityCounts()
{
    const std::array<std::array<QString, 2>, 3> countTexts{
        {{tr("1 error"), tr("%1 errors")}, {tr("1 warning"), tr("%1 warnings")}, {tr("1 hint"), tr("%1 hints")}}};
    const auto countOf = [&](Severity severity) {
        return int(std::ranges::count_if(m_cards,
            [&](const FindingCard* card) { return card->finding().severity == severity && !card->isRepaired(); }));
    };
    for (int i = 0; i < m_severityChips.size(); ++i) {
        const int count = countOf(Severity(i));
        m_severityChips[i]->setText(
            count == 1 ? countTexts.at(std::size_t(i))[0] : countTexts.at(std::size_t(i))[1].arg(count));
        m_severityChips[i]->setVisible(count > 0);
    }
}

/// Shows notes below the findings on how the lab's copy of the cluster differs from the original deployment.
void ClusterPanel::addNotes()
{
    QStringList notes;
    if (!m_current.lab.notes.empty())
        notes << sanitizeText(I18n::tr("What is different here, and which faults are kept:"));
    for (const auto& note : m_current.lab.notes)
        notes << sanitizeText(note.text);
    m_notes->setText(addBreakHints(notes.join(QStringLiteral("\n\n"))));
    m_notes->hide();
    m_showNotesButton->setChecked(false);
    m_showNotesButton->setText(tr("How this copy differs (%1)").arg(m_current.lab.notes.size()));
    m_showNotesButton->setVisible(!notes.isEmpty());
}

void ClusterPanel::highlightFinding(const FindingCard* card)
{
    if (card == nullptr) { // fall back to the expanded card
        const auto expanded = std::ranges::find_if(m_cards, &FindingCard::isExpanded);
        card = expanded == m_cards.end() ? nullptr : *expanded;
    }
    if (card == nullptr || !m_snapshot || card->isRepaired())
        return Q_EMIT marksRequested({}, {});
    const auto highlights = highlightsForFinding(card->finding().rule, card->finding().subjects, *m_snapshot);
    Q_EMIT marksRequested(highlights.nodes, highlights.missingLinks);
}

/// Expands, focuses and highlights `card`, and collapses all others.
void ClusterPanel::selectFinding(FindingCard* card)
{
    for (auto* other : m_cards) {
        other->setExpanded(other == card);
        other->header()->setFocusPolicy(other == card ? Qt::StrongFocus : Qt::ClickFocus);
    }
    card->header()->setFocus(Qt::OtherFocusReason);
    QMetaObject::invokeMethod(
        m_scroll, [this, card] { m_scroll->ensureWidgetVisible(card, 0, Theme::letter()); }, Qt::QueuedConnection);
    highlightFinding(card);
}

void ClusterPanel::goToFinding(int direction)
{
    if (m_cards.isEmpty())
        return;
    if (m_showHintsButton->isVisible())
        m_showHintsButton->click();
    const auto expanded = std::ranges::find_if(m_cards, &FindingCard::isExpanded);
    const auto count = m_cards.size();
    const auto currentIndex = expanded == m_cards.end() ? (direction > 0 ? -1 : count) : expanded - m_cards.begin();
    selectFinding(m_cards[(currentIndex + direction + count) % count]);
}

/// Up and Down move between findings. Right, Left and Enter expand and collapse them.
bool ClusterPanel::eventFilter(QObject* watched, QEvent* event)
{
    const auto card =
        std::ranges::find_if(m_cards, [&](const FindingCard* candidate) { return candidate->header() == watched; });
    if (event->type() != QEvent::KeyPress || card == m_cards.end())
        return QFrame::eventFilter(watched, event);
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key == Qt::Key_Down || key == Qt::Key_Up) {
        const int direction = key == Qt::Key_Down ? 1 : -1;
        for (auto index = (card - m_cards.begin()) + direction; index >= 0 && index < m_cards.size();
             index += direction) {
            if (m_cards[index]->isHidden())
                continue;
            for (auto* other : m_cards)
                other->header()->setFocusPolicy(other == m_cards[index] ? Qt::StrongFocus : Qt::ClickFocus);
            m_cards[index]->header()->setFocus(Qt::OtherFocusReason);
            m_scroll->ensureWidgetVisible(m_cards[index], 0, Theme::letter());
            break;
        }
        return true;
    }
    const bool expands = key == Qt::Key_Right && !(*card)->isExpanded(),
               collapses = key == Qt::Key_Left && (*card)->isExpanded();
    if (!expands && !collapses && key != Qt::Key_Return && key != Qt::Key_Enter)
        return QFrame::eventFilter(watched, event);
    (*card)->header()->click();
    return true;
}

/// The changes that a repair will make to the running cluster, held while the nodes' current files are fetched.
struct ClusterPanel::PendingRepair {
    std::shared_ptr<OwnFiles> files;
    std::vector<NodeChange> changes;
    std::size_t pendingResponses = 0; ///< The number of requested node files whose current text has not arrived yet.
    /// The name of a node whose edited file conflicts with the repair. Empty if there is no conflict.
    QString conflictingNode;
};

/// Applies a finding's repair to the running nodes, and reloads or restarts them. If the repair conflicts with an edit
/// to any node's file, no node is changed.
void ClusterPanel::repairFinding(FindingCard* card)
{
    const auto reportError = [this](const Error& error) {
        Q_EMIT statusMessage(tr("Could not fix this: %1").arg(sanitizeText(error.toString())));
    };
    auto repair = std::make_shared<PendingRepair>();
    repair->files = std::make_shared<OwnFiles>(*m_checked);
    if (const auto repaired = repair->files->applyRepair(card->finding()); !repaired)
        return reportError(repaired.error());
    auto lab = repair->files->cluster();
    if (!lab)
        return reportError(lab.error());
    const auto before = m_checked->cluster();
    auto changes = before ? changesBetween(*before, *lab) : std::unexpected(before.error());
    if (!changes)
        return reportError(changes.error());
    repair->changes = std::move(*changes);
    const auto changesFile = [](const NodeChange& change) { return !change.file.empty(); };
    repair->pendingResponses = std::size_t(std::ranges::count_if(repair->changes, changesFile));
    if (repair->pendingResponses == 0)
        return finishRepair(card, *repair);
    for (auto& change : repair->changes | std::views::filter(changesFile))
        m_controller.settings(QString::fromStdString(change.node), card,
            [this, card, repair, &change](const lab::NodeSettings& settings) {
                const auto file = std::ranges::find(settings.files, change.file, &lab::NodeSettings::File::path);
                auto text = file == settings.files.end()
                    ? std::nullopt
                    : edit::mergeLineChanges(file->text, change.before, change.after);
                if (text)
                    change.after = std::move(*text);
                else
                    repair->conflictingNode = sanitizeLine(change.node);
                if (--repair->pendingResponses == 0)
                    finishRepair(card, *repair);
            });
}

void ClusterPanel::finishRepair(FindingCard* card, const PendingRepair& repair)
{
    if (!repair.conflictingNode.isEmpty())
        return Q_EMIT statusMessage(
            tr("%1 has a different text there now. Correct it on its page Configuration.").arg(repair.conflictingNode));
    m_checked = repair.files;
    if (repair.files->isLab() != m_isFromFiles) // A repair of a Compose file, for example, may change no node.
        m_current.files = repair.files;
    for (const auto& change : repair.changes)
        for (const auto& command : commandsFor(change))
            m_controller.perform(command);
    card->setRepaired(true);
    card->header()->setFocus(Qt::OtherFocusReason);
    showSeverityCounts();
    highlightFinding(card);
}

void ClusterPanel::showFile(const FindingCard* card)
{
    const auto& location = card->finding().location;
    const auto text = m_checked->texts().find(location.file);
    if (text == m_checked->texts().end())
        return;
    auto* dialog = new SourceFileDialog(location, text->second, sanitizeText(card->finding().message), window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

void ClusterPanel::applyTheme()
{
    const auto& theme = Theme::instance();
    for (auto* chip : m_severityChips) {
        const auto color = theme.meaning(chip->property("meaning").toString());
        const auto background = theme.soft(color);
        chip->setFont(Theme::font(11.0 / 13, QFont::DemiBold));
        chip->setStyleSheet(QStringLiteral("color:%1; background:%2; border-radius:5px; padding:2px 7px;")
                                .arg(theme.readable(color, background).name(), background.name()));
    }
}

} // namespace halab::app
