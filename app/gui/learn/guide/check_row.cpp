#include "gui/learn/guide/check_row.h"

#include "common/lab_time.h"
#include "exercise/exercise.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/duration_breakdown_bar.h"

#include <QGridLayout>
#include <QLabel>

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

/// Returns true if the check's elapsed time is worth showing. Returns false if the check has no time window, has to
/// hold for the entire window, or passed immediately.
bool hasMeaningfulElapsedTime(const lab::CheckView& check)
{
    constexpr std::chrono::milliseconds elapsedMin(50);
    return check.elapsed >= elapsedMin && !check.mustHoldThroughout && check.windowTo > Duration::zero();
}

/// Returns a sentence and a space that say why a countdown has started again, or an empty string if it has not.
QString countdownReason(const lab::CheckView& check)
{
    constexpr std::chrono::milliseconds noticeableExtension{500}; // one command can cause several events
    if (check.isNewAttempt)
        return CheckRow::tr("Counted from your last attempt.") + u' ';
    return check.deadlineExtension >= noticeableExtension ? CheckRow::tr("Counted from your last action.") + u' '
                                                          : QString();
}

/// Describes a check's timing, such as "after 7.6 s" or "Result in 4 s." May return an empty string.
QString checkTimeSentence(const lab::CheckView& check)
{
    if (check.verdict == lab::ExerciseVerdict::Pass) {
        const bool isNoteworthy = check.elapsed >= std::chrono::seconds{1} && check.hasDeadline() &&
            check.elapsed < check.windowTo; // otherwise the window just expired without an event
        if (!hasMeaningfulElapsedTime(check) || (!isNoteworthy && check.latencyParts.empty()))
            return {};
        return CheckRow::tr("after %1").arg(distanceText(check.elapsed));
    }
    if (check.timeLeft() == Duration::zero())
        return {};
    const auto text =
        check.remaining > Duration::zero() ? CheckRow::tr("Result in %1 s.") : CheckRow::tr("At most %1 s more.");
    return countdownReason(check) + text.arg(std::ceil(seconds(check.timeLeft())));
}

/// Returns the text below the check's title: its message, or else a sentence about its timing. A countdown beside a
/// message would tell the student to wait instead of reading it.
QString checkDetailText(const lab::CheckView& check)
{
    return check.text.empty() ? checkTimeSentence(check) : sanitizeText(check.text);
}

QString checkTimeToolTip(const lab::CheckView& check)
{
    if (check.windowTo <= Duration::zero() || check.verdict == lab::ExerciseVerdict::Pass)
        return {};
    return check.mustHoldThroughout
        ? CheckRow::tr("It must stay like this for the whole time.")
        : CheckRow::tr("The servers have this much time after the step's event. You have as much time as you need.");
}

} // namespace

CheckRow::CheckRow(QWidget* parent)
    : QWidget(parent)
{
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 2, 0, 2);
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(3);
    grid->setColumnStretch(1, 1);
    m_mark = new RowMark(CardRow::Mark::Todo, this);
    m_title = new WrapLabel(this);
    m_title->setFont(Theme::font(1.08));
    m_text = new WrapLabel(this);
    m_text->setTextFormat(Qt::PlainText);
    m_bar = new ScoreBar(this);
    grid->addWidget(m_mark, 0, 0, Qt::AlignTop);
    grid->addWidget(m_title, 0, 1, Qt::AlignTop);
    grid->addWidget(m_text, 1, 1);
    grid->addWidget(m_bar, 2, 1);
}

void CheckRow::showBreakdown(const std::vector<lab::LatencyPart>& parts)
{
    if (!m_breakdown && parts.empty())
        return;
    if (!m_breakdown) {
        m_breakdown = new DurationBreakdownBar(this);
        static_cast<QGridLayout*>(layout())->addWidget(m_breakdown, 3, 1);
    }
    m_breakdown->setParts(parts, std::nullopt);
    m_breakdown->setVisible(!parts.empty());
}

void CheckRow::show(const lab::CheckView& check)
{
    using lab::ExerciseVerdict;
    const bool passed = check.verdict == ExerciseVerdict::Pass, failed = check.verdict == ExerciseVerdict::Fail;
    const bool isWrong = failed || check.reportsMistake, isRunning = check.running && !passed && !isWrong;

    const bool showsProgress =
        isRunning && (check.hasDeadline() || (check.windowTo == Duration::zero() && check.progress > 0));
    // A check that only waits for the student gets no hourglass.
    const bool waitsForServers = showsProgress || (isRunning && check.remaining > Duration::zero());
    m_mark->set(passed        ? CardRow::Mark::Done
            : isWrong         ? CardRow::Mark::Stop
            : waitsForServers ? CardRow::Mark::Current
                              : CardRow::Mark::Todo);
    m_title->setText(sanitizeLine(check.title));
    const auto points =
        passed ? tr("%1 of %2 points").arg(check.earned).arg(check.points) : tr("worth %1 points").arg(check.points);
    setToolTip((checkTimeToolTip(check) + u'\n' + (check.points > 0 ? points : QString())).trimmed());
    const auto text = checkDetailText(check);
    m_text->setText(text);
    m_text->setVisible(!text.isEmpty());
    const bool isTiming = check.text.empty();
    setLook(m_text, "role", isWrong ? QStringLiteral("error") : isTiming ? QStringLiteral("muted") : QString());
    showBreakdown(passed ? check.latencyParts : std::vector<lab::LatencyPart>());
    m_bar->setVisible(showsProgress);
    m_bar->set(check.progress, QStringLiteral("accent"));
    const auto notPassedText = failed ? tr("failed") : tr("not yet");
    const QStringList nameParts{m_title->text(), passed ? tr("passed") : notPassedText};
    setAccessibleName(nameParts.join(QStringLiteral(", ")));
    setAccessibleDescription(text.isEmpty() ? checkTimeToolTip(check) : text);
}

} // namespace halab::app
