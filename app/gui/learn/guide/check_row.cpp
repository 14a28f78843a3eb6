#include "gui/learn/guide/check_row.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/duration_breakdown_bar.h"

#include <QGridLayout>
#include <QLabel>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

/// The length from which a check's time window counts as a time limit for the student. Shorter windows are displayed as
/// the time that the cluster is expected to need.
constexpr auto studentTimeLimitMin = std::chrono::minutes{10};

QString checkWindowText(const lab::CheckView& check)
{
    const double from = seconds(check.windowFrom), to = seconds(check.windowTo);
    if (to <= 0)
        return {};
    if (check.mustHoldThroughout)
        return CheckRow::tr("for %1 s").arg(to, 0, 'g', 4);
    if (from <= 0)
        return CheckRow::tr("%1 s").arg(to, 0, 'g', 4);
    return CheckRow::tr("%1–%2 s").arg(from, 0, 'g', 4).arg(to, 0, 'g', 4);
}

/// Returns true if the check's elapsed time is worth showing. Returns false if the check has no time window, has to
/// hold for the entire window, or passed immediately.
bool hasMeaningfulElapsedTime(const lab::CheckView& check)
{
    constexpr std::chrono::milliseconds elapsedMin(50);
    return check.elapsed >= elapsedMin && !check.mustHoldThroughout && check.windowTo > Duration::zero();
}

QString checkTimeText(const lab::CheckView& check)
{
    const bool passed = check.verdict == lab::ExerciseVerdict::Pass;
    if (!passed && check.remaining > Duration::zero())
        return CheckRow::tr("%1 s left").arg(decimalText(seconds(check.remaining)));
    if (passed)
        return hasMeaningfulElapsedTime(check) ? distanceText(check.elapsed) : QString();
    return checkWindowText(check);
}

/// Describes a check's timing, such as "after 7.6 s = 1.2 scrape + 0.4 evaluation + 4.0 for + 2.0 group wait" or
/// "Result in 4 s." May return an empty string.
QString checkTimeSentence(const lab::CheckView& check)
{
    if (check.verdict == lab::ExerciseVerdict::Pass) {
        const bool isNoteworthy = check.elapsed >= std::chrono::seconds{1} && check.windowTo < studentTimeLimitMin &&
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
    return check.windowTo > check.elapsed && check.windowTo < studentTimeLimitMin
        ? CheckRow::tr("Takes up to %1 s.").arg(ceilSeconds(check.windowTo - check.elapsed))
        : QString();
}

/// Returns true for a text such as "Both received it 4.7 s after the stop."
bool mentionsDuration(const QString& text)
{
    static const QRegularExpression time(
        QStringLiteral("\\d\\s(ms|s|min)\\b"), QRegularExpression::UseUnicodePropertiesOption);
    return text.contains(time);
}

/// Returns the text below the check's title in the calm (one step at a time) view: the elapsed time, then the check's
/// own text. The time is omitted if the check has passed, its text already mentions a duration, and it has no latency
/// breakdown.
QString calmViewDetailText(const lab::CheckView& check)
{
    const auto text = sanitizeText(check.text);
    const bool wouldRepeatTime =
        check.verdict == lab::ExerciseVerdict::Pass && check.latencyParts.empty() && mentionsDuration(text);
    QStringList lines{wouldRepeatTime ? QString() : checkTimeSentence(check), text};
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

int CheckRow::pointsWidth() { return qRound(1.55 * Theme::letter()); }

CheckRow::CheckRow(QWidget* parent)
    : QWidget(parent)
{
    m_grid = new QGridLayout(this);
    m_grid->setContentsMargins(0, 2, 0, 2);
    m_grid->setHorizontalSpacing(8);
    m_grid->setVerticalSpacing(3);
    m_grid->setColumnStretch(1, 1);
    m_mark = new RowMark(CardRow::Mark::Todo, this);
    m_title = new WrapLabel(this);
    m_time = new QLabel(this);
    m_points = new QLabel(this);
    m_points->setProperty("role", "muted");
    m_points->setMinimumWidth(pointsWidth());
    m_points->setAlignment(Qt::AlignRight);
    m_text = new WrapLabel(this);
    m_text->setTextFormat(Qt::PlainText);
    m_bar = new ScoreBar(this);
    m_grid->addWidget(m_mark, 0, 0, Qt::AlignTop);
    m_grid->addWidget(m_points, 0, 3, Qt::AlignTop | Qt::AlignRight);
    m_grid->addWidget(m_bar, 2, 1, 1, 3);
    m_grid->addWidget(m_text, 3, 1, 1, 3);
    arrange();
}

bool CheckRow::isNarrow(int width)
{
    constexpr double widthMinInFontSizes = 13;
    return width < widthMinInFontSizes * Theme::letter();
}

void CheckRow::setCalm(bool isCalm)
{
    if (std::exchange(m_isCalm, isCalm) == isCalm)
        return;
    m_grid->removeWidget(m_bar);
    m_grid->addWidget(m_bar, isCalm ? 4 : 2, 1, 1, 3);
    m_title->setFont(Theme::font(isCalm ? 1.08 : 1.0));
    arrange();
}

void CheckRow::arrange()
{
    m_grid->removeWidget(m_title);
    m_grid->removeWidget(m_time);
    m_grid->addWidget(m_title, 0, 1, 1, m_isCalm ? 3 : m_isNarrow ? 2 : 1, Qt::AlignTop);
    if (m_isNarrow)
        m_grid->addWidget(m_time, 1, 1, 1, 3, Qt::AlignTop | Qt::AlignLeft);
    else
        m_grid->addWidget(m_time, 0, 2, Qt::AlignTop | Qt::AlignRight);
}

void CheckRow::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    if (const bool isNowNarrow = isNarrow(width()); std::exchange(m_isNarrow, isNowNarrow) != isNowNarrow)
        arrange();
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
    m_time->setText(checkTimeText(check));
    m_time->setToolTip(checkTimeToolTip(check));
    m_time->setVisible(!m_isCalm && !m_time->text().isEmpty());
    m_points->setVisible(!m_isCalm);
    m_points->setText(check.points > 0 ? QString::number(passed ? check.earned : check.points) : QString());
    m_points->setToolTip(
        passed ? tr("%1 of %2 points").arg(check.earned).arg(check.points) : tr("worth %1 points").arg(check.points));
    const auto text = m_isCalm ? calmViewDetailText(check) : sanitizeText(check.text);
    m_text->setText(text);
    m_text->setVisible(!text.isEmpty());
    setLook(m_text, "role", failed ? QStringLiteral("error") : QStringLiteral("muted"));
    setLook(m_time, "role", isRunning ? QStringLiteral("pending") : QStringLiteral("muted"));
    const bool hasWindow = check.windowTo > Duration::zero() && !(m_isCalm && check.windowTo >= studentTimeLimitMin);
    m_bar->setVisible(isRunning && (hasWindow || (check.windowTo == Duration::zero() && check.progress > 0)));
    const double to = std::max(seconds(check.windowTo), 0.001);
    if (m_isCalm || !hasWindow)
        m_bar->set(check.progress, QStringLiteral("accent"));
    else
        m_bar->set(check.progress, QStringLiteral("pending"), seconds(check.windowFrom) / to, 1);
    const auto notPassedText = failed ? tr("failed") : tr("not yet");
    QStringList nameParts{m_title->text(), passed ? tr("passed") : notPassedText};
    if (!m_time->isHidden())
        nameParts << m_time->text();
    setAccessibleName(nameParts.join(QStringLiteral(", ")));
    setAccessibleDescription(text.isEmpty() ? m_time->toolTip() : text);
}

} // namespace halab::app
