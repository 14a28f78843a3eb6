#include "gui/learn/guide/check_row.h"

#include "exercise/exercise.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/score_bar.h"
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

/// Describes a check's timing, such as "after 7.6 s = 1.2 scrape + 0.4 evaluation + 4.0 for + 2.0 group wait" or
/// "Result in 4 s." May return an empty string.
QString checkTimeSentence(const lab::CheckView& check)
{
    if (check.verdict == lab::ExerciseVerdict::Pass) {
        const bool isNoteworthy = check.elapsed >= std::chrono::seconds{1} &&
            check.windowTo < lab::Temporal::studentWindowMin &&
            check.elapsed < check.windowTo; // otherwise the window just expired without an event
        if (!hasMeaningfulElapsedTime(check) || (!isNoteworthy && check.latencyParts.empty()))
            return {};
        const auto after = CheckRow::tr("after %1").arg(distanceText(check.elapsed));
        return check.latencyParts.empty()
            ? after
            : QStringLiteral("%1 = %2").arg(after, formatLabeledDurations(check.latencyParts));
    }
    if (!check.running || check.verdict == lab::ExerciseVerdict::Fail)
        return {};
    const auto ceilSeconds = [](Duration time) { return std::ceil(seconds(time)); };
    if (check.remaining > Duration::zero())
        return CheckRow::tr("Result in %1 s.").arg(ceilSeconds(check.remaining));
    return check.windowTo > check.elapsed && check.windowTo < lab::Temporal::studentWindowMin
        ? CheckRow::tr("Takes up to %1 s.").arg(ceilSeconds(check.windowTo - check.elapsed))
        : QString();
}

/// Returns the text below the check's title: a sentence about the check's timing, followed by the check's message. The
/// message of a passed check replaces a time without a breakdown, which would not say what was timed.
QString checkDetailText(const lab::CheckView& check)
{
    const auto text = sanitizeText(check.text);
    const bool omitsTime = check.verdict == lab::ExerciseVerdict::Pass && check.latencyParts.empty() && !text.isEmpty();
    QStringList lines{omitsTime ? QString() : checkTimeSentence(check), text};
    lines.removeAll(QString());
    return lines.join(check.verdict == lab::ExerciseVerdict::Pass ? u'\n' : u' ');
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

void CheckRow::show(const lab::CheckView& check)
{
    using lab::ExerciseVerdict;
    const bool passed = check.verdict == ExerciseVerdict::Pass, failed = check.verdict == ExerciseVerdict::Fail;
    const bool isRunning = check.running && !passed && !failed;
    m_mark->set(passed  ? CardRow::Mark::Done
            : failed    ? CardRow::Mark::Stop
            : isRunning ? CardRow::Mark::Current
                        : CardRow::Mark::Todo);
    m_title->setText(sanitizeLine(check.title));
    const auto points =
        passed ? tr("%1 of %2 points").arg(check.earned).arg(check.points) : tr("worth %1 points").arg(check.points);
    setToolTip((checkTimeToolTip(check) + u'\n' + (check.points > 0 ? points : QString())).trimmed());
    const auto text = checkDetailText(check);
    m_text->setText(text);
    m_text->setVisible(!text.isEmpty());
    setLook(m_text, "role", failed ? QStringLiteral("error") : QStringLiteral("muted"));
    const bool hasWindow = check.windowTo > Duration::zero() && check.windowTo < lab::Temporal::studentWindowMin;
    m_bar->setVisible(isRunning && (hasWindow || (check.windowTo == Duration::zero() && check.progress > 0)));
    m_bar->set(check.progress, QStringLiteral("accent"));
    const auto notPassedText = failed ? tr("failed") : tr("not yet");
    const QStringList nameParts{m_title->text(), passed ? tr("passed") : notPassedText};
    setAccessibleName(nameParts.join(QStringLiteral(", ")));
    setAccessibleDescription(text.isEmpty() ? checkTimeToolTip(check) : text);
}

} // namespace halab::app
