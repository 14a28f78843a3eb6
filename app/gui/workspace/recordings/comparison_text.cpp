#include "gui/workspace/recordings/comparison_text.h"

#include "common/lab_time.h"
#include "gui/kit/widgets/text/display_text.h"
#include "lab/recording/comparison.h"

#include <QCoreApplication>

namespace halab::app {

namespace {

struct ComparisonText {
    Q_DECLARE_TR_FUNCTIONS(ComparisonText)

public:
    static QString cell(const QString& text, bool isBold = false)
    {
        const auto escaped = text.toHtmlEscaped();
        return QStringLiteral("<td>%1</td>").arg(isBold ? QStringLiteral("<b>%1</b>").arg(escaped) : escaped);
    }

    static QString formatCheckResult(const lab::ComparedCheck::Side& side, int points)
    {
        const auto earned = tr("%1 of %2").arg(side.earnedPoints).arg(points);
        const bool hasTime = side.verdict == lab::ExerciseVerdict::Pass && side.elapsed > Duration::zero();
        return hasTime ? tr("%1, after %2").arg(earned, distanceText(side.elapsed)) : earned;
    }

    static QString formatMoment(const lab::NarratedMoment& moment, Time start)
    {
        if (moment.text.empty())
            return tr("no more events");
        return QStringLiteral("%1  %2").arg(labTime(moment.at, start), sanitizeLine(moment.text));
    }
};

} // namespace

Result<QString> formatRecordingComparison(
    const lab::Recording& first, const lab::Recording& second, const QString& firstName, const QString& secondName)
{
    const auto firstResult = lab::summarizeRecording(first), secondResult = lab::summarizeRecording(second);
    HALAB_TRY(firstResult);
    HALAB_TRY(secondResult);
    const auto comparison = lab::compareRuns(*firstResult, *secondResult);
    HALAB_TRY(comparison);
    auto rows = QStringLiteral("<tr>") + ComparisonText::cell({}) +
        ComparisonText::cell(sanitizeLine(firstName), true) + ComparisonText::cell(sanitizeLine(secondName), true) +
        QStringLiteral("</tr>");
    for (const auto& check : comparison->checks) {
        const bool differs =
            check.left.earnedPoints != check.right.earnedPoints || check.left.verdict != check.right.verdict;
        rows += QStringLiteral("<tr>") + ComparisonText::cell(sanitizeLine(check.title), differs) +
            ComparisonText::cell(ComparisonText::formatCheckResult(check.left, check.points), differs) +
            ComparisonText::cell(ComparisonText::formatCheckResult(check.right, check.points), differs) +
            QStringLiteral("</tr>");
    }
    const auto score = [](const lab::RecordingSummary& result) {
        return ComparisonText::tr("%1 of %2").arg(result.guide.score).arg(result.guide.scoreMax);
    };
    if (!firstResult->guide.isCluster)
        rows += QStringLiteral("<tr>") + ComparisonText::cell(ComparisonText::tr("Total points"), true) +
            ComparisonText::cell(score(*firstResult), true) + ComparisonText::cell(score(*secondResult), true) +
            QStringLiteral("</tr>");
    auto html = QStringLiteral("<table cellspacing=\"0\" cellpadding=\"6\">%1</table>").arg(rows);
    if (!comparison->firstDifference)
        return html +
            QStringLiteral("<p>%1</p>")
                .arg(ComparisonText::tr("The same events happened in both runs, in the same order."));
    return html +
        QStringLiteral("<p><b>%1</b></p><table cellspacing=\"0\" cellpadding=\"6\"><tr>%2%3</tr><tr>%4%5</tr></table>")
            .arg(ComparisonText::tr("The first difference"), ComparisonText::cell(sanitizeLine(firstName)),
                ComparisonText::cell(
                    ComparisonText::formatMoment(comparison->firstDifference->left, first.lab.startedAt)),
                ComparisonText::cell(sanitizeLine(secondName)),
                ComparisonText::cell(
                    ComparisonText::formatMoment(comparison->firstDifference->right, second.lab.startedAt)));
}

} // namespace halab::app
