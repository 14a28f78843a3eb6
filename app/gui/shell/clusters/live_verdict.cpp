#include "gui/shell/clusters/live_verdict.h"

#include "drill/weak_spots.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/source_file_dialog.h"
#include "gui/operate/editor/edit_texts.h"
#include "gui/operate/editor/topology_editor.h"
#include "gui/operate/verdict/verdict_rows.h"
#include "gui/operate/verdict/verdict_view.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/alert_following.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/clusters/way_bar.h"
#include "gui/shell/lab_page.h"

#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

using drill::WeakSpot;

namespace {

QString weakSpotMarkText(WeakSpot::Harm harm, const WeakSpot::Place& place)
{
    if (place.kind == WeakSpot::Place::Kind::Link) // a text would cover the cards
        return QStringLiteral("!");
    switch (harm) {
    case WeakSpot::Harm::LosesAllAlerts:
        return LiveVerdict::tr("! failure loses all alerts");
    case WeakSpot::Harm::LosesAlerts:
        return LiveVerdict::tr("! failure loses alerts");
    case WeakSpot::Harm::DelaysAlerts:
        return LiveVerdict::tr("! failure delays alerts");
    case WeakSpot::Harm::GoesUnnoticed:
        return LiveVerdict::tr("! failure goes unnoticed");
    case WeakSpot::Harm::NotifiesWrongly:
        break;
    }
    return LiveVerdict::tr("! failure sends wrong notifications");
}

} // namespace

LiveVerdict::LiveVerdict(LabController& controller, LabPage& page, LabDrill& drill)
    : QObject(&drill)
    , m_page(page)
    , m_drill(drill)
    , m_isAutomatic(hasCapability(Capability::Threads))
{
    constexpr auto startDelay = std::chrono::milliseconds{80};
    page.cluster()->panel()->addSection(makeSection());
    m_runner.rememberResults(); // for Undo and Redo
    m_startTimer.setSingleShot(true);
    m_startTimer.setInterval(startDelay);
    connect(&m_startTimer, &QTimer::timeout, this, &LiveVerdict::start);
    connect(page.cluster(), &ClusterTools::kindChanged, this, [this](bool isCluster) {
        m_isOpening = isCluster;
        invalidate();
    });
    connect(&controller, &LabController::snapshotChanged, this, [this] {
        if (std::exchange(m_isOpening, false))
            invalidate();
    });
    connect(&controller, &LabController::labModified, this, &LiveVerdict::invalidate);
    connect(&m_runner, &AsyncDrillRunner::progressed, this, &LiveVerdict::show);
    connect(m_view, &VerdictView::watchRequested, this, &LiveVerdict::watch);
    connect(m_view, &VerdictView::fixRequested, this, &LiveVerdict::fix);
    connect(m_view, &VerdictView::lineRequested, this, &LiveVerdict::showLine);
    connect(&page.cluster()->editing().editor(), &TopologyEditor::markPressed, this, &LiveVerdict::showMarkMenu);
}

QWidget* LiveVerdict::makeSection()
{
    auto* section = new QWidget(m_page.cluster()->panel());
    m_view = new VerdictView(section);
    auto* buttons = new QWidget(section);
    auto* row = new FlowLayout(buttons, 6, 6);
    const auto addButton = [&](const char* name, const QString& text, const QString& toolTip, auto action) {
        auto* button = new QPushButton(sanitizeLabel(text), buttons);
        button->setObjectName(QString::fromLatin1(name));
        button->setToolTip(sanitizeLine(toolTip));
        button->setProperty("kind", "link");
        connect(button, &QPushButton::clicked, this, action);
        row->addWidget(button);
        return button;
    };
    m_simulateButton = addButton("simulateFailures", tr("Simulate failures"),
        tr("Judge the cluster now, and again after each edit"), [this] { setAutomatic(true); });
    m_showAllButton = addButton("showAllFailures", tr("Show all"), tr("Show the table of all simulated failures"),
        [this] { m_drill.showResult(m_update); });
    addButton("tryMore", tr("Try more"),
        tr("Try each failure at each moment that matters, as halab drill does (Ctrl+D)"), [this] { m_drill.show(); });
    auto* column = new QVBoxLayout(section);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_view);
    column->addWidget(buttons);
    return section;
}

void LiveVerdict::setAutomatic(bool isAutomatic)
{
    if (std::exchange(m_isAutomatic, isAutomatic) == isAutomatic)
        return;
    Q_EMIT automaticChanged(isAutomatic);
    invalidate();
}

void LiveVerdict::invalidate()
{
    ++m_generation;
    m_runner.cancel();
    m_startTimer.stop();
    show({});
    if (m_isAutomatic && !m_isOpening && m_page.cluster()->isCluster())
        m_startTimer.start();
}

void LiveVerdict::start()
{
    m_drill.fetchInput([this, generation = m_generation](DrillInputMaker makeInput) {
        if (generation == m_generation)
            m_runner.start(std::move(makeInput), optionsFor(verdict::JudgeDepth::EachFailure));
    });
}

void LiveVerdict::show(const DrillUpdate& update)
{
    m_update = update;
    m_verdict = makeVerdict(update.result);
    if (!update.isFinished)
        describeProgress();
    m_fixes.clear();
    QList<VerdictView::Actions> actions;
    for (const drill::VerdictProblem& problem : m_verdict.problems) {
        const auto& offered = m_fixes.emplace_back(findFix(*update.input, update.result, problem));
        auto& action = actions.emplace_back();
        if (const auto* edit = offered ? std::get_if<lab::DesignEdit>(&*offered) : nullptr)
            action.fix = describeDesignEdit(*edit);
        else if (offered)
            action.fix = sanitizeText(problem.advice);
        action.canWatch = update.scenario != nullptr;
        action.canShowLine = problem.location.line > 0 && update.input->source.files.contains(problem.location.file);
    }
    m_view->setVerdict(m_verdict, actions);
    m_simulateButton->setVisible(!m_isAutomatic);
    m_showAllButton->setVisible(update.isFinished && !update.result.report.rows.empty());
    const ClusterTools& tools = *m_page.cluster();
    tools.following().bar()->setVerdict(sanitizeLine(m_verdict.sentence), roleOfTone(m_verdict.tone));
    tools.panel()->setExplainedRules(m_verdict.explainedRules);
    showMarks();
    if (update.isFinished)
        Q_EMIT tools.editing().announced(sanitizeText(m_verdict.sentence + " " + m_verdict.scope));
}

void LiveVerdict::describeProgress()
{
    const drill::DrillReport& report = m_update.result.report;
    if (m_verdict.tone != drill::VerdictTone::Error) {
        m_verdict.tone = drill::VerdictTone::Unknown;
        m_verdict.sentence =
            (m_isAutomatic ? tr("Simulating failures…") : tr("No failure was simulated yet.")).toStdString();
    }
    // A row is green only when all of its failures were tried.
    std::erase_if(m_verdict.rows, [&](const drill::VerdictRow& row) {
        return row.tone != drill::VerdictTone::Error &&
            std::ranges::any_of(report.rows, [&](const drill::DrillRow& failure) {
                return failure.part == row.part && failure.runsDone < failure.runs;
            });
    });
    const QString progress = m_update.isExplaining ? tr("Looking for the causes…")
        : report.runs > 1                          ? tr("%1 of %2 runs are done.").arg(report.runsDone).arg(report.runs)
                                                   : QString();
    m_verdict.scope = progress.toStdString();
}

void LiveVerdict::showMarks()
{
    std::vector<EditorOverlay::Mark> marks;
    for (const WeakSpot& spot : drill::findWeakSpots(m_update.result.report)) {
        const auto problem = std::ranges::find_if(m_verdict.problems, [&](const drill::VerdictProblem& known) {
            return std::ranges::contains(known.findingIndices, spot.findingIndex);
        });
        for (const WeakSpot::Place& place : spot.places)
            if (!std::ranges::contains(marks, place, &EditorOverlay::Mark::place))
                marks.push_back({.place = place,
                    .text = weakSpotMarkText(spot.harm, place),
                    .spot = std::size_t(problem - m_verdict.problems.begin())});
    }
    m_page.cluster()->editing().editor().overlay().setMarks(std::move(marks));
}

void LiveVerdict::showMarkMenu(std::size_t problem, const QPoint& globalPosition)
{
    const VerdictView::Card card = m_view->cards().value(qsizetype(problem));
    auto* menu = new QMenu(&m_page);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(sanitizeLabel(card.title))->setEnabled(false);
    menu->addAction(tr("Watch it"), this, [this, problem] { watch(problem); });
    if (!card.actions.fix.isEmpty())
        menu->addAction(tr("Fix it"), this, [this, problem] { fix(problem); });
    // A new finding can change the numbers of the problems.
    connect(&m_runner, &AsyncDrillRunner::progressed, menu, [this, menu, problem, title = card.title] {
        if (m_view->cards().value(qsizetype(problem)).title != title)
            menu->close();
    });
    menu->popup(globalPosition);
}

void LiveVerdict::watch(std::size_t problem)
{
    if (problem >= m_verdict.problems.size() || !m_update.scenario)
        return;
    const std::size_t index = m_verdict.problems[problem].findingIndices.front();
    const drill::DrillFinding& finding = m_update.result.report.findings[index];
    const verdict::RootCause* cause = m_update.result.causeOf(index);
    m_drill.watch([scenario = m_update.scenario, finding] { return lab::beginRecording(*scenario, finding); }, finding,
        cause != nullptr ? std::optional(*cause) : std::nullopt);
}

void LiveVerdict::fix(std::size_t problem)
{
    // Both are copies, because an edit replaces the verdict.
    const auto offered = problem < m_fixes.size() ? m_fixes[problem] : std::nullopt;
    const auto input = m_update.input;
    if (!offered)
        return;
    if (const auto* edit = std::get_if<lab::DesignEdit>(&*offered))
        return m_page.cluster()->editing().request(*edit);
    const auto after = verdict::withRepairApplied(*input, std::get<std::vector<edit::TextEdit>>(*offered));
    if (!after || !m_drill.applyFix(input->ownCluster(), after->ownCluster()))
        Q_EMIT m_page.cluster()->statusMessage(tr("A running cluster cannot get this fix. Change your files."));
}

void LiveVerdict::showLine(std::size_t problem)
{
    if (problem >= m_verdict.problems.size())
        return;
    const drill::VerdictProblem& shown = m_verdict.problems[problem];
    auto* dialog = new SourceFileDialog(shown.location, m_update.input->source.files.at(shown.location.file),
        sanitizeText(shown.cause + " " + shown.advice), m_page.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

} // namespace halab::app
