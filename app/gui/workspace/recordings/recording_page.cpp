#include "gui/workspace/recordings/recording_page.h"

#include "common/recording_file.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/sequence/step_timeline_panel.h"
#include "gui/views/time_controls/time_controls.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_header_bar.h"
#include "gui/workspace/panes/run_panes.h"
#include "gui/workspace/recordings/comparison_text.h"
#include "gui/workspace/recordings/run_summary.h"
#include "host/vocabulary.h"
#include "lab/recording/recorded_snapshot_builder.h"
#include "lab/recording/resume_recording.h"

#include <QFileInfo>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

lab::SnapshotPtr makeFinalSnapshot(lab::Snapshot last, Time end, const std::shared_ptr<const lab::GuideView>& guide)
{
    last.now = std::max(last.now, end);
    if (guide)
        last.guide = *guide;
    return std::make_shared<const lab::Snapshot>(std::move(last));
}

std::vector<Time> stepStartTimes(const lab::Recording& recording, const lab::GuideView& guide)
{
    std::vector<Time> out(guide.steps.size(), zeroTime);
    for (const auto& entry : recording.entries) {
        const auto* recorded = std::get_if<lab::RecordedEvent>(&entry);
        if (!recorded || recorded->event.kind != kind::stepStarted)
            continue;
        const auto step = std::ranges::find(guide.steps, recorded->event.fieldText("step"), &lab::StepView::id);
        if (step != guide.steps.end())
            out[std::size_t(step - guide.steps.begin())] = recorded->event.at;
    }
    return out;
}

} // namespace

RecordingPage::RecordingPage(QWidget* parent)
    : QWidget(parent)
    , m_header(new RunHeaderBar(this))
{
    setObjectName(QStringLiteral("recordingPage"));
    buildHeader();
    m_summary = new RunSummary(this);
    m_panes = new RunPanes(m_nullLabAccess, m_summary, this);
    m_panes->markRunFinished();
    m_panes->panes()->setGuideTitle(tr("Steps"));
    auto* column = makeTightColumn(this);
    column->addWidget(m_header);
    column->addWidget(m_panes->panes(), 1);
    auto* rewind = m_panes->rewind();
    rewind->setDefaultDisplay({.phone = true});
    m_timeline = new StepTimelinePanel(this);
    m_timeline->tools()->hide();
    m_panes->bottomPane()->addPage({.id = QStringLiteral("story"), .title = tr("Timeline"), .page = m_timeline}, 1);
    m_panes->showOverview();
    connect(m_timeline, &StepTimelinePanel::eventRequested, rewind, &RewindController::goToEvent);
    connect(m_timeline, &StepTimelinePanel::nodeSelected, m_panes, &RunPanes::selectNode);
    connect(m_panes->topology(), &TopologyView::contentChanged, this, [this] {
        if (const auto& snapshot = m_panes->topology()->snapshot())
            m_timeline->showSnapshot(snapshot);
    });
    connect(rewind, &RewindController::moved, this, &RecordingPage::showMoment);
    connect(rewind->timeControls(), &TimeControls::branchRequested, this,
        [this, rewind] { Q_EMIT branchRequested(rewind->playhead().moment()); });
    connect(m_summary, &RunSummary::momentRequested, this, [rewind](Time at) { rewind->playhead().goTo(at); });
    connect(m_summary, &RunSummary::eventRequested, this, [this, rewind](EventId event) {
        rewind->goToEvent(event);
        m_panes->panes()->showPage(QStringLiteral("node"));
    });
    new QShortcut(Qt::Key_Escape, this, this, &RecordingPage::backRequested, Qt::WidgetWithChildrenShortcut);
    connect(&Theme::instance(), &Theme::changed, this, &RecordingPage::applyTheme);
    applyTheme();
}

RecordingPage::~RecordingPage() = default;

void RecordingPage::buildHeader()
{
    auto* back = m_header->addButton("recordingBack", Symbol::Back, tr("Back"), QStringLiteral("Esc"));
    m_badge = new QLabel(tr("RECORDING"), m_header);
    m_badge->setToolTip(tr("A recorded run. You can look at any moment, but you cannot change the nodes."));
    m_header->clock()->setObjectName(QStringLiteral("recordingClock"));
    m_header->clock()->setAccessibleName(tr("Moment on the screen"));
    m_compareButton = makePushButton(m_header, "compareRecording", tr("Compare…"));
    m_compareButton->setToolTip(tr("Compare with another run of the same lab"));
    auto* report = makePushButton(m_header, "reportRecording", tr("Report…"));
    report->setToolTip(tr("Save a report of this run as PDF or HTML"));
    report->setProperty("kind", "primary");
    auto* table =
        m_header->addButton("recordingTable", Symbol::Table, tr("Diagram or table"), QStringLiteral("Ctrl+L"));
    auto* theme = m_header->addButton("recordingTheme", Symbol::Theme, tr("Light or dark"), QStringLiteral("Ctrl+T"));
    m_playButton = makePushButton(m_header, "playRecording", tr("Play"));
    connect(m_playButton, &QPushButton::clicked, this, &RecordingPage::togglePlayback);
    auto* row = m_header->row();
    row->addWidget(back);
    row->addSpacing(4);
    row->addWidget(m_header->title(), 1);
    for (QWidget* widget : std::initializer_list<QWidget*>{
             m_playButton, m_header->clock(), m_badge, m_compareButton, report, table, theme})
        row->addWidget(widget);
    connect(back, &QToolButton::clicked, this, &RecordingPage::backRequested);
    connect(theme, &QToolButton::clicked, this, &RecordingPage::themeToggleRequested);
    connect(table, &QToolButton::clicked, this, [this] { m_panes->toggleTable(); });
    connect(report, &QPushButton::clicked, this, &RecordingPage::reportRequested);
    connect(m_compareButton, &QPushButton::clicked, this, &RecordingPage::chooseRecordingToCompare);
}

Status RecordingPage::open(const QString& path)
{
    QGuiApplication::setOverrideCursor(Qt::WaitCursor);
    auto recording = openRecording(path.toStdString());
    auto guides = recording ? GuideHistory::fromRecording(*recording) : Result<GuideHistory>(GuideHistory());
    QGuiApplication::restoreOverrideCursor();
    HALAB_TRY(recording);
    if (!guides)
        return fail(guides.error().kind, "its lab cannot be read: " + guides.error().toString());
    m_recording = std::make_unique<lab::Recording>(std::move(*recording));
    m_guideHistory = std::move(*guides);
    m_path = path;
    m_comparisonHtml.clear();
    populatePanes();
    return {};
}

void RecordingPage::populatePanes()
{
    const auto& lab = m_recording->lab;
    auto& rewind = *m_panes->rewind();
    m_header->title()->setText(sanitizeLine(m_guideHistory.last() ? m_guideHistory.last()->title : lab.title));
    rewind.replay().stop();
    m_panes->clear();
    m_timeline->clear();
    m_playFrom = lab.startedAt;
    m_playUntil = m_recording->result.at;
    m_panes->events()->setStart(lab.startedAt);
    lab::RecordedSnapshotBuilder state(lab);
    std::vector<Event> pendingEvents;
    const auto flushEvents = [&] {
        if (pendingEvents.empty())
            return;
        const auto batch = std::make_shared<const std::vector<Event>>(std::exchange(pendingEvents, {}));
        rewind.recordEvents(batch);
        rewind.addEvents(batch);
        m_timeline->addEvents(batch);
    };
    bool isFirst = true;
    for (const auto& entry : m_recording->entries) {
        if (const auto* recorded = std::get_if<lab::RecordedEvent>(&entry); recorded && !recorded->isSecret)
            pendingEvents.push_back(recorded->event);
        const auto* change = std::get_if<lab::ViewChange>(&entry);
        if (!change)
            continue;
        state.apply(*change);
        const auto snapshot = std::make_shared<const lab::Snapshot>(state.snapshot());
        if (isFirst) { // the first snapshot sets the start time, so it must precede the events
            rewind.recordSnapshot(snapshot);
            rewind.showSnapshot(snapshot);
        }
        flushEvents();
        if (!std::exchange(isFirst, false))
            rewind.recordSnapshot(snapshot);
    }
    flushEvents();
    const auto end = makeFinalSnapshot(state.snapshot(), m_recording->result.at, m_guideHistory.last());
    rewind.recordSnapshot(end);
    rewind.showSnapshot(end);
    const auto guide = m_guideHistory.last();
    m_summary->setRun(guide, lab.startedAt, guide ? stepStartTimes(*m_recording, *guide) : std::vector<Time>(),
        sanitizeLine(describeRecordedRun(lab, m_recording->length())));
    rewind.playhead().goTo(m_recording->result.at);
    rewind.timeControls()->setOffersBranchAfterEnd(lab::journalOf(*m_recording).has_value());
    showMoment();
}

void RecordingPage::showFinding(const drill::DrillFinding& finding, const QString& heading)
{
    m_summary->addStory(finding, m_recording->lab.startedAt, heading);
    m_playFrom = m_recording->lab.startedAt + finding.storyStart;
    if (!finding.story.empty())
        m_playUntil = std::min<Time>(m_playUntil, m_playFrom + finding.story.back().at + std::chrono::seconds{5});
    m_panes->rewind()->playhead().goTo(m_playFrom);
}

void RecordingPage::goToViolation(const drill::DrillFinding& finding)
{
    const auto violation = std::ranges::find(finding.story, true, &drill::DrillStoryLine::isViolation);
    if (violation != finding.story.end())
        m_panes->rewind()->playhead().goTo(m_playFrom + violation->at + violation->remainder);
}

void RecordingPage::showCause(const QString& explanation) { m_summary->addCause(explanation); }

/// Plays from the displayed moment, or from the start if the end is displayed. A long run is sped up.
void RecordingPage::togglePlayback()
{
    constexpr double playbackSecondsMax = 40;
    auto& replay = m_panes->rewind()->replay();
    const Time moment = m_panes->rewind()->playhead().moment();
    if (replay.isRunning())
        replay.stop();
    else
        replay.start(moment < m_playUntil ? moment : m_playFrom, m_playUntil,
            std::max(1.0, seconds(m_playUntil - m_playFrom) / playbackSecondsMax));
    showMoment();
}

void RecordingPage::showMoment()
{
    const auto& playhead = m_panes->rewind()->playhead();
    if (!m_recording || isZero(playhead.moment()))
        return;
    m_header->showClock(playhead);
    m_playButton->setText(m_panes->rewind()->replay().isRunning() ? tr("Pause") : tr("Play"));
    m_summary->showProgress(m_guideHistory.at(playhead.moment()));
}

void RecordingPage::chooseRecordingToCompare()
{
    chooseFile(this,
        {.title = tr("Choose another run of the same lab"),
            .filters = tr("Recordings (*.halab);;All files (*)"),
            .initialPath = QFileInfo(m_path).absolutePath()},
        [this](const QString& path) { compareWith(path); });
}

void RecordingPage::compareWith(const QString& path)
{
    const auto other = openRecording(path.toStdString());
    if (!other)
        return showMessageBox(this, sanitizeText(other.error().toString()));
    const auto text =
        formatRecordingComparison(*m_recording, *other, QFileInfo(m_path).fileName(), QFileInfo(path).fileName());
    if (!text)
        return showMessageBox(this, sanitizeText(text.error().toString()));
    m_comparisonHtml = *text;
    showTrustedHtmlDialog(this, tr("Two runs of “%1”").arg(sanitizeLine(m_recording->lab.title)), m_comparisonHtml);
}

void RecordingPage::hideEvent(QHideEvent* /*event*/)
{
    if (m_panes->rewind()->replay().isRunning())
        togglePlayback();
}

void RecordingPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    adaptHeaderToWidth();
}

/// Hides the badge and the Compare button in a narrow window, to leave space for the title.
void RecordingPage::adaptHeaderToWidth()
{
    constexpr double fullHeaderWidthMin = 60; // in font heights
    const bool isWide = width() / double(Theme::letter()) >= fullHeaderWidthMin;
    m_badge->setVisible(isWide);
    m_compareButton->setVisible(isWide);
}

void RecordingPage::applyTheme()
{
    RunHeaderBar::applyPastBadgeStyle(*m_badge);
    adaptHeaderToWidth();
}

} // namespace halab::app
