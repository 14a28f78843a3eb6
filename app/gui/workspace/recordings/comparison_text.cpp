#include "gui/workspace/recordings/comparison_text.h"

#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
#include "lab/recording/comparison.h"

#include <QCoreApplication>

namespace halab::app {

namespace {

struct ComparisonText {
    Q_DECLARE_TR_FUNCTIONS(ComparisonText)

public:
    static QString cell(const QString& text, bool isStrong = false)
    {
        const auto plain = text.toHtmlEscaped();
        return QStringLiteral("<td>%1</td>").arg(isStrong ? QStringLiteral("<b>%1</b>").arg(plain) : plain);
    }

    static QString sideOf(const lab::ComparedCheck::Side& side, int points)
    {
        const auto earned = tr("%1 of %2").arg(side.earned).arg(points);
        const bool hasTime = side.verdict == lab::Verdict::Pass && side.elapsed > Duration::zero();
        return hasTime ? tr("%1, after %2").arg(earned, distanceText(side.elapsed)) : earned;
    }

    static QString momentOf(const lab::ToldMoment& moment, Time start)
    {
        if (moment.text.empty())
            return tr("no more events");
        return QStringLiteral("%1  %2").arg(labTime(moment.at, start), shownLine(moment.text));
    }
};

} // namespace

Result<QString> comparisonOf(
    const lab::Recording& one, const lab::Recording& other, const QString& name, const QString& otherName)
{
    const auto ours = lab::accountOf(one), theirs = lab::accountOf(other);
    HALAB_TRY(ours);
    HALAB_TRY(theirs);
    const auto found = lab::compare(*ours, *theirs);
    HALAB_TRY(found);
    auto rows = QStringLiteral("<tr>") + ComparisonText::cell({}) + ComparisonText::cell(shownLine(name), true) +
        ComparisonText::cell(shownLine(otherName), true) + QStringLiteral("</tr>");
    for (const auto& check : found->checks) {
        const bool isOther = check.one.earned != check.other.earned || check.one.verdict != check.other.verdict;
        rows += QStringLiteral("<tr>") + ComparisonText::cell(shownLine(check.title), isOther) +
            ComparisonText::cell(ComparisonText::sideOf(check.one, check.points), isOther) +
            ComparisonText::cell(ComparisonText::sideOf(check.other, check.points), isOther) + QStringLiteral("</tr>");
    }
    const auto score = [](const lab::Account& account) {
        return ComparisonText::tr("%1 of %2").arg(account.guide.score).arg(account.guide.scoreMax);
    };
    if (!ours->guide.isCluster)
        rows += QStringLiteral("<tr>") + ComparisonText::cell(ComparisonText::tr("Total points"), true) +
            ComparisonText::cell(score(*ours), true) + ComparisonText::cell(score(*theirs), true) +
            QStringLiteral("</tr>");
    auto page = QStringLiteral("<table cellspacing=\"0\" cellpadding=\"6\">%1</table>").arg(rows);
    if (!found->first)
        return page +
            QStringLiteral("<p>%1</p>")
                .arg(ComparisonText::tr("The same events happened in both runs, in the same order."));
    return page +
        QStringLiteral("<p><b>%1</b></p><table cellspacing=\"0\" cellpadding=\"6\"><tr>%2%3</tr><tr>%4%5</tr></table>")
            .arg(ComparisonText::tr("The first difference"), ComparisonText::cell(shownLine(name)),
                ComparisonText::cell(ComparisonText::momentOf(found->first->one, one.lab.startedAt)),
                ComparisonText::cell(shownLine(otherName)),
                ComparisonText::cell(ComparisonText::momentOf(found->first->other, other.lab.startedAt)));
}

} // namespace halab::app
