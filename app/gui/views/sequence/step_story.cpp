#include "gui/views/sequence/step_story.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/lab_time.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>

#include <algorithm>
#include <array>
#include <utility>

namespace halab::app {

namespace {

/// Ten updates per second are enough for text.
constexpr int refreshEveryMs = 100;

const lab::StepView* guideStep(const lab::GuideView& guide, const std::string& id)
{
    const auto found = std::ranges::find(guide.steps, id, &lab::StepView::id);
    return found == guide.steps.end() ? nullptr : &*found;
}

/// Returns true if the step only asks questions and requires no action in the lab.
bool onlyAsks(const lab::GuideView& guide, const std::string& id)
{
    static constexpr std::array<std::string_view, 3> kinds{"quiz", "explain", "predict"};
    const auto* step = guideStep(guide, id);
    const auto isCommand = [](const lab::CheckView& check) { return check.questions.empty(); };
    return step &&
        (std::ranges::find(kinds, step->kind) != kinds.end() ||
            (!step->checks.empty() && std::ranges::none_of(step->checks, isCommand)));
}

/// Returns true if the step is waiting only for answers about what has already happened.
bool asksAboutStory(const lab::StepView& step)
{
    bool isAsked = false;
    for (const auto& check : step.checks) {
        const bool isOpen = check.verdict != lab::Verdict::Pass; // a wrong answer leaves the check open
        if (isOpen && check.questions.empty())
            return false; // an action is still required
        isAsked = isAsked || (isOpen && !check.questions.empty());
    }
    return isAsked && step.kind != "predict";
}

bool hasNews(const lab::StoryReader& reader, Time from, Time until)
{
    return std::ranges::any_of(
        reader.blocks(from, until), [&](const lab::StoryBlock& block) { return block.from > from; });
}

} // namespace

StoryPart storyPart(const lab::StoryReader& reader, const lab::Snapshot& snapshot, Time now, const std::string& last)
{
    std::vector<const lab::StoryReader::Step*> told;
    Time until = now;
    bool isLast = false;
    for (const auto& step : reader.steps()) {
        if (step.from > now)
            break;
        if (isLast) { // later events count as effects of this step until the step after the next begins
            if (&step != &reader.steps().back())
                until = step.from;
            break;
        }
        isLast = step.id == last;
        if (told.empty() || !onlyAsks(snapshot.guide, step.id))
            told.push_back(&step);
    }
    if (told.empty())
        return {.from = snapshot.startedAt, .until = now};
    const bool isOver = snapshot.guide.finished || !last.empty();
    while (isOver && told.size() > 1 && !hasNews(reader, told.back()->from, until))
        told.pop_back(); // the step's task was already done during the previous step
    return {.from = told.back()->from, .passedAt = told.back()->passedAt, .until = until};
}

StepStory::StepStory(QWidget* parent)
    : QWidget(parent)
    , m_title(new QLabel(tr("The story of this step"), this))
    , m_note(new ElidedLabel(this))
    , m_clock(new QLabel(this))
    , m_view(new StepStoryView(m_reader, this))
{
    setObjectName(QStringLiteral("stepStory"));
    auto* head = new QHBoxLayout;
    head->setContentsMargins(12, 7, 12, 5);
    head->setSpacing(12);
    head->addWidget(m_title);
    head->addWidget(m_note, 1);
    head->addWidget(m_clock);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(head);
    column->addWidget(m_view, 1);
    m_note->setProperty("role", "muted");
    m_clock->setObjectName(QStringLiteral("storyClock"));
    m_soon.setSingleShot(true);
    m_soon.setInterval(refreshEveryMs);
    connect(&m_soon, &QTimer::timeout, this, &StepStory::refresh);
    connect(m_view, &StepStoryView::eventWanted, this, &StepStory::eventWanted);
    connect(m_view, &StepStoryView::nodeChosen, this, &StepStory::nodeChosen);
    connect(&Theme::instance(), &Theme::changed, this, &StepStory::applyTheme);
    applyTheme();
    refreshHead();
}

void StepStory::add(const lab::EventBatch& events)
{
    for (const auto& event : *events)
        m_reader.take(event);
}

void StepStory::clear()
{
    m_reader.clear();
    m_snapshot.reset();
    m_heldAt = m_toldAt = zeroTime;
    m_heldStep.clear();
    m_read = -1;
    refresh();
}

void StepStory::read(int step)
{
    if (std::exchange(m_read, step) == step)
        return;
    m_toldAt = zeroTime;
    if (m_snapshot)
        noteQuestion();
    refresh();
}

void StepStory::show(const lab::SnapshotPtr& snapshot)
{
    const bool isFirst = !m_snapshot;
    m_snapshot = snapshot;
    noteQuestion();
    if (isFirst)
        refresh();
    else if (isVisible() && !m_soon.isActive())
        m_soon.start();
}

void StepStory::showEvent(QShowEvent*) { refresh(); }

void StepStory::paintEvent(QPaintEvent*) { QPainter(this).fillRect(rect(), Theme::instance().colors().panel); }

/// Freezes the story while a question asks about it, and unfreezes it once that is answered.
void StepStory::noteQuestion()
{
    const auto& guide = m_snapshot->guide;
    const bool hasStep = guide.currentStep >= 0 && guide.currentStep < int(guide.steps.size());
    const auto* step = hasStep ? &guide.steps[std::size_t(guide.currentStep)] : nullptr;
    // the first step has no earlier story to ask about
    const bool isAsked = step && guide.currentStep > 0 && asksAboutStory(*step);
    if (!isAsked) {
        m_heldAt = zeroTime;
        m_heldStep.clear();
    } else if (m_heldStep != step->id && m_read < 0) { // freeze when the question becomes visible
        m_heldStep = step->id;
        m_heldAt = m_snapshot->now;
    }
}

void StepStory::refresh()
{
    refreshHead();
    if (!m_snapshot)
        return m_view->clear();
    // Redraw only after new events, or once per second to extend the blocks in progress.
    const auto now = isHeld() ? m_heldAt : m_snapshot->now;
    const auto second = std::chrono::floor<std::chrono::seconds>(now);
    if (m_told == m_reader.revision() && m_toldAt == second)
        return;
    m_told = m_reader.revision();
    m_toldAt = second;
    const auto& steps = m_snapshot->guide.steps;
    const auto last = m_read >= 0 && m_read < int(steps.size()) ? steps[std::size_t(m_read)].id : std::string();
    m_view->showPart(storyPart(m_reader, *m_snapshot, now, last), *m_snapshot);
}

void StepStory::refreshHead()
{
    const auto timeOf = [this](Time at) { return m_snapshot ? labTime(at, m_snapshot->startedAt) : QString(); };
    const bool isAsked = isHeld() && m_read < 0; // the question isn't visible while a finished step is reviewed
    const auto note = isAsked ? tr("stopped at %1 until you answer the question").arg(timeOf(m_heldAt))
                              : tr("main events only · scroll left for earlier steps");
    if (m_note->text() != note)
        m_note->setText(note);
    const auto time = m_snapshot ? timeOf(m_snapshot->now) : QString();
    const bool isPaused = m_snapshot && m_snapshot->speed <= 0;
    const auto text = !m_snapshot ? QString() : isPaused ? tr("paused %1").arg(time) : tr("● live %1").arg(time);
    if (text == m_clock->text())
        return;
    // Use a fixed size, or the entire window would be laid out ten times per second.
    const QFontMetrics metrics(m_clock->font());
    const QSize wanted(metrics.horizontalAdvance(text) + metrics.averageCharWidth(), metrics.height());
    if (wanted.width() > m_clock->width() || wanted.height() != m_clock->height())
        m_clock->setFixedSize(wanted);
    m_clock->setText(text);
}

void StepStory::applyTheme()
{
    m_title->setFont(Theme::font(1, QFont::DemiBold));
    m_clock->setFont(Theme::font(0.95, QFont::DemiBold));
    m_clock->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_clock->setStyleSheet(QStringLiteral("color:%1;").arg(Theme::instance().colors().ok.name()));
}

} // namespace halab::app
