#include "gui/workspace/recordings/recording_page.h"

#include "common/recording_file.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/markup.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/timeline/time_line.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind.h"
#include "gui/workspace/panes/run_head.h"
#include "gui/workspace/panes/run_panes.h"
#include "gui/workspace/recordings/comparison_text.h"
#include "gui/workspace/recordings/run_summary.h"
#include "host/vocabulary.h"
#include "lab/recording/go_on.h"
#include "lab/recording/recorded_picture.h"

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

lab::SnapshotPtr pictureAtEnd(lab::Snapshot last, Time end, const std::shared_ptr<const lab::GuideView>& guide)
{
    last.now = std::max(last.now, end);
    if (guide)
        last.guide = *guide;
    return std::make_shared<const lab::Snapshot>(std::move(last));
}

std::vector<Time> beginsOf(const lab::Recording& recording, const lab::GuideView& guide)
{
    std::vector<Time> out(guide.steps.size(), zeroTime);
    for (const auto& entry : recording.entries) {
        const auto* heard = std::get_if<lab::HeardEvent>(&entry);
        if (!heard || heard->event.kind != kind::stepStarted)
            continue;
        const auto step = std::ranges::find(guide.steps, heard->event.fieldText("step"), &lab::StepView::id);
        if (step != guide.steps.end())
            out[std::size_t(step - guide.steps.begin())] = heard->event.at;
    }
    return out;
}

} // namespace

RecordingPage::RecordingPage(QWidget* parent)
    : QWidget(parent)
    , m_head(new RunHead(this))
{
    setObjectName(QStringLiteral("recordingPage"));
    fillHead();
    m_summary = new RunSummary(this);
    m_panes = new RunPanes(m_nobody, m_summary, this);
    m_panes->setOver();
    m_panes->panes()->setGuideTitle(tr("Steps"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_head);
    column->addWidget(m_panes->panes(), 1);
    auto* rewind = m_panes->rewind();
    connect(rewind, &Rewind::moved, this, &RecordingPage::showMoment);
    connect(rewind->timeLine(), &TimeLine::goOnWanted, this,
        [this, rewind] { Q_EMIT goOnWanted(rewind->playhead().moment()); });
    connect(m_summary, &RunSummary::momentWanted, this, [rewind](Time at) { rewind->playhead().goTo(at); });
    connect(m_summary, &RunSummary::eventWanted, rewind, &Rewind::goToEvent);
    connect(new QShortcut(Qt::Key_Escape, this, nullptr, nullptr, Qt::WidgetWithChildrenShortcut),
        &QShortcut::activated, this, &RecordingPage::backWanted);
    connect(&Theme::instance(), &Theme::changed, this, &RecordingPage::applyTheme);
    applyTheme();
}

RecordingPage::~RecordingPage() = default;

void RecordingPage::fillHead()
{
    auto* back = m_head->addButton("recordingBack", Symbol::Back, tr("Back"), QStringLiteral("Esc"));
    m_badge = new QLabel(tr("RECORDING"), m_head);
    m_badge->setToolTip(tr("A recorded run. You can look at any moment, but you cannot change the nodes."));
    m_head->clock()->setObjectName(QStringLiteral("recordingClock"));
    m_head->clock()->setAccessibleName(tr("Moment on the screen"));
    m_compare = new QPushButton(tr("Compare…"), m_head);
    m_compare->setObjectName(QStringLiteral("compareRecording"));
    m_compare->setToolTip(tr("Compare with another run of the same lab"));
    auto* report = new QPushButton(tr("Report…"), m_head);
    report->setObjectName(QStringLiteral("reportRecording"));
    report->setToolTip(tr("Save a report of this run as PDF or HTML"));
    report->setProperty("kind", "primary");
    auto* table = m_head->addButton("recordingTable", Symbol::Table, tr("Picture or table"), QStringLiteral("Ctrl+L"));
    auto* theme = m_head->addButton("recordingTheme", Symbol::Theme, tr("Light or dark"), QStringLiteral("Ctrl+T"));
    auto* row = m_head->row();
    row->addWidget(back);
    row->addSpacing(4);
    row->addWidget(m_head->title(), 1);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_head->clock(), m_badge, m_compare, report, table, theme})
        row->addWidget(widget);
    connect(back, &QToolButton::clicked, this, &RecordingPage::backWanted);
    connect(theme, &QToolButton::clicked, this, &RecordingPage::themeWanted);
    connect(table, &QToolButton::clicked, this, [this] { m_panes->toggleTable(); });
    connect(report, &QPushButton::clicked, this, &RecordingPage::reportWanted);
    connect(m_compare, &QPushButton::clicked, this, &RecordingPage::chooseOther);
}

Status RecordingPage::open(const QString& path)
{
    QGuiApplication::setOverrideCursor(Qt::WaitCursor);
    auto recording = openRecording(path.toStdString());
    auto guides = recording ? GuideHistory::of(*recording) : Result<GuideHistory>(GuideHistory());
    QGuiApplication::restoreOverrideCursor();
    HALAB_TRY(recording);
    if (!guides)
        return fail(guides.error().kind, "its lab cannot be read: " + guides.error().toString());
    m_recording = std::make_unique<lab::Recording>(std::move(*recording));
    m_guides = std::move(*guides);
    m_path = path;
    m_comparison.clear();
    fill();
    return {};
}

void RecordingPage::fill()
{
    const auto& lab = m_recording->lab;
    auto& rewind = *m_panes->rewind();
    m_head->title()->setText(shownLine(m_guides.last() ? m_guides.last()->title : lab.title));
    m_panes->clear();
    m_panes->events()->setStart(lab.startedAt);
    lab::RecordedPicture picture(lab);
    std::vector<Event> heard;
    const auto hear = [&] {
        if (heard.empty())
            return;
        const auto batch = std::make_shared<const std::vector<Event>>(std::exchange(heard, {}));
        rewind.note(batch);
        rewind.add(batch);
    };
    bool isFirst = true;
    for (const auto& entry : m_recording->entries) {
        if (const auto* one = std::get_if<lab::HeardEvent>(&entry); one && !one->isSecret)
            heard.push_back(one->event);
        const auto* change = std::get_if<lab::ViewChange>(&entry);
        if (!change)
            continue;
        picture.take(*change);
        const auto snapshot = std::make_shared<const lab::Snapshot>(picture.now());
        if (isFirst) { // the first snapshot sets the start time, so it must precede the events
            rewind.record(snapshot);
            rewind.show(snapshot);
        }
        hear();
        if (!std::exchange(isFirst, false))
            rewind.record(snapshot);
    }
    hear();
    const auto end = pictureAtEnd(picture.now(), m_recording->result.at, m_guides.last());
    rewind.record(end);
    rewind.show(end);
    const auto guide = m_guides.last();
    m_summary->begin(guide, lab.startedAt, guide ? beginsOf(*m_recording, *guide) : std::vector<Time>(),
        shownLine(aboutRun(lab, m_recording->length())));
    rewind.playhead().goTo(m_recording->result.at);
    rewind.timeLine()->offerGoOn(lab::journalOf(*m_recording).has_value());
    showMoment();
}

void RecordingPage::showFinding(const lab::drill::Finding& finding, const QString& heading)
{
    m_summary->addStory(finding, m_recording->lab.startedAt, heading);
    m_panes->rewind()->playhead().goTo(m_recording->lab.startedAt + finding.storyBegins);
}

void RecordingPage::showMoment()
{
    const auto& playhead = m_panes->rewind()->playhead();
    if (!m_recording || isZero(playhead.moment()))
        return;
    m_head->showClock(playhead);
    m_summary->show(m_guides.at(playhead.moment()));
}

void RecordingPage::chooseOther()
{
    chooseFile(this,
        {.title = tr("Choose another run of the same lab"),
            .kinds = tr("Recordings (*.halab);;All files (*)"),
            .place = QFileInfo(m_path).absolutePath()},
        [this](const QString& path) { compareWith(path); });
}

void RecordingPage::compareWith(const QString& path)
{
    const auto other = openRecording(path.toStdString());
    if (!other)
        return tell(this, shownText(other.error().toString()));
    const auto text = comparisonOf(*m_recording, *other, QFileInfo(m_path).fileName(), QFileInfo(path).fileName());
    if (!text)
        return tell(this, shownText(text.error().toString()));
    m_comparison = *text;
    showOwnPage(this, tr("Two runs of “%1”").arg(shownLine(m_recording->lab.title)), m_comparison);
}

void RecordingPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    fitHead();
}

/// Hides the badge and the Compare button in a narrow window, to leave space for the title.
void RecordingPage::fitHead()
{
    constexpr double wideFrom = 60; // in font heights
    const bool isWide = width() / double(Theme::letter()) >= wideFrom;
    m_badge->setVisible(isWide);
    m_compare->setVisible(isWide);
}

void RecordingPage::applyTheme()
{
    RunHead::dressAsPast(*m_badge);
    fitHead();
}

} // namespace halab::app
