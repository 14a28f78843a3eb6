#include "gui/learn/report/report_text.h"

#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/markup.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/learn/guide/prediction_view.h"
#include "lab/checks/judge.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

#include <algorithm>

namespace halab::app {

namespace {

class ReportText {
    Q_DECLARE_TR_FUNCTIONS(ReportText)

public:
    ReportText(const lab::Account& account, const std::vector<ReportPicture>& pictures, const PictureTag& tagOf)
        : m_account(account)
        , m_pictures(pictures)
        , m_tagOf(tagOf)
    {
    }

    QString write()
    {
        m_out = tag("h1", reportTitle(m_account)) + tag("p", about(), "muted");
        if (!m_account.guide.isCluster)
            writeResult();
        for (std::size_t i = 0; i < m_account.steps.size(); ++i)
            writeStep(i);
        if (m_account.guide.finished && !m_account.guide.finishText.empty())
            m_out += tag("h2", tr("Summary")) + labTextAsHtml(m_account.guide.finishText);
        return m_out;
    }

private:
    /// Returns an element that contains `text`, escaped.
    static QString tag(const char* name, const QString& text, const char* look = "")
    {
        return wrapped(name, text.toHtmlEscaped().replace(u'\n', QStringLiteral("<br>")), look);
    }
    /// Returns an element that contains `html`, which must be trusted.
    static QString wrapped(const char* name, const QString& html, const char* look = "")
    {
        const auto element = QString::fromLatin1(name);
        const auto kind = *look == '\0' ? QString() : QStringLiteral(" class=\"%1\"").arg(QString::fromLatin1(look));
        return QStringLiteral("<%1%2>%3</%1>\n").arg(element, kind, html);
    }
    static QString cell(const QString& text, const char* look = "") { return tag("td", text, look); }
    /// Uses the width attribute, because QTextDocument has no other way to size a column.
    static QString narrow(const QString& text, const char* look, int percent)
    {
        return QStringLiteral("<td class=\"%1\" width=\"%2%\">%3</td>\n")
            .arg(QString::fromLatin1(look), QString::number(percent), text.toHtmlEscaped());
    }
    /// Reports how many predictions were correct. The points don't show that, because any answer earns them.
    static QString foreseen(const lab::StepView& step)
    {
        int all = 0, right = 0;
        for (const auto& check : step.checks)
            for (const auto& question : check.questions)
                if (!question.truth.empty() && !question.answer.empty()) {
                    ++all;
                    right += int(hasForeseen(question));
                }
        return all == 0 || step.solved ? QString() : tr("Right predictions: %1 of %2").arg(right).arg(all);
    }
    static QString points(int earned, int of) { return tr("%1 of %2").arg(earned).arg(of); }

    void beginTable(const char* look)
    {
        m_out += QStringLiteral("<table class=\"%1\" width=\"100%\" cellspacing=\"0\" cellpadding=\"4\">\n")
                     .arg(QString::fromLatin1(look));
    }
    void row(const QString& cells) { m_out += wrapped("tr", cells); }
    void endTable() { m_out += QStringLiteral("</table>\n"); }

    QString about() const
    {
        QStringList parts;
        const auto& lab = m_account.lab;
        if (lab.runtime != "simulated") { // the date of a simulated world is fictional
            const auto begun = std::chrono::duration_cast<std::chrono::seconds>(lab.startedAt.time_since_epoch());
            parts << QLocale::c().toString(
                QDateTime::fromSecsSinceEpoch(begun.count()), QStringLiteral("d MMMM yyyy, HH:mm"));
        }
        parts << spanText(seconds(m_account.length)) << tr("%1 timing").arg(shownLine(lab.timing))
              << (lab.runtime == "loopback"          ? tr("real sockets")
                         : lab.runtime == "binaries" ? tr("real programs")
                                                     : tr("simulated"))
              << tr("seed %1").arg(lab.seed);
        return parts.join(QStringLiteral(" · "));
    }

    void writeResult()
    {
        const auto& guide = m_account.guide;
        const auto score = tr("%1 of %2 points").arg(guide.score).arg(guide.scoreMax);
        const bool hasPassed = guide.verdict == lab::Verdict::Pass;
        m_out += tag("p",
            !guide.finished ? tr("Not finished. So far: %1").arg(score)
                : hasPassed ? tr("Passed with %1").arg(score)
                            : tr("Finished with %1").arg(score),
            hasPassed ? "result passed" : "result");
        if (!m_account.isSame)
            m_out += tag(
                "p", tr("This run was saved by another version of HA Lab, which gave it a different result."), "muted");
        beginTable("sum");
        int number = 0;
        for (const auto& step : m_account.steps) {
            const bool wasBegun = !isZero(step.from);
            const auto guesses = foreseen(step.step);
            row(narrow(QString::number(++number), "number", 4) +
                cell(shownLine(step.step.title) + (guesses.isEmpty() ? QString() : u'\n' + guesses)) +
                narrow(wasBegun ? spanText(seconds(step.to - step.from)) : tr("not started yet"), "muted right", 14) +
                narrow(points(step.step.earned, step.step.points), "right", 14));
        }
        if (guide.hintCost > 0)
            row(cell({}) + cell(tr("Hints")) + cell({}) + cell(QStringLiteral("−%1").arg(guide.hintCost), "right"));
        endTable();
    }

    void writeStep(std::size_t index)
    {
        const auto& account = m_account.steps[index];
        const auto& step = account.step;
        if (isZero(account.from))
            return; // the summary table already lists it as not started
        if (m_account.guide.isCluster)
            m_out += tag("h2", tr("What happened"));
        else
            m_out += wrapped("h2", QStringLiteral("%1 %2").arg(index + 1).arg(shownLine(step.title).toHtmlEscaped()));
        if (!step.text.empty())
            m_out += wrapped("div", labTextAsHtml(step.text), "asked");
        writePredictions(step);
        writeMoments(account);
        for (std::size_t i = 0; i < account.decisive.size(); ++i)
            writePicture(pictureName(index, i));
        writeWrongWays(step);
        writeChecks(step);
    }

    void writePredictions(const lab::StepView& step)
    {
        std::vector<const lab::QuestionView*> questions;
        for (const auto& check : step.checks)
            for (const auto& question : check.questions)
                questions.push_back(&question);
        if (questions.empty())
            return;
        m_out += tag("h3", tr("Questions and answers"));
        beginTable("answers");
        row(tag("th", tr("Question")) + tag("th", tr("Answer given")) + tag("th", tr("Result")));
        for (const auto* question : questions) {
            QStringList given{shownLine(question->answer)};
            if (question->wantsAll) {
                given.clear();
                for (const auto& one : question->found)
                    given << shownLine(one);
            }
            const auto unit = question->isTime ? tr(" s") : QString();
            const auto came = question->truth.empty() ? QString() : shownLine(question->truth) + unit;
            const auto answer = given.join(QStringLiteral("; "));
            const auto mark = came.isEmpty() || answer.isEmpty() || step.solved ? QString()
                : hasForeseen(*question)                                        ? QStringLiteral("  ✔")
                                                                                : QStringLiteral("  ✖");
            row(cell(shownText(question->ask)) + cell(answer.isEmpty() ? tr("none") : answer + unit) +
                cell(came + mark, mark.endsWith(u'✔') ? "passed" : ""));
        }
        endTable();
    }

    void writeMoments(const lab::StepAccount& step)
    {
        if (step.moments.empty())
            return;
        m_out += tag("h3", tr("Actions and events"));
        beginTable("moments");
        for (const auto& moment : step.moments) {
            row(narrow(labTime(moment.at, m_account.lab.startedAt), "time", 9) +
                cell(shownLine(moment.text), moment.isCommand ? "deed" : ""));
        }
        if (step.omitted > 0)
            row(cell({}) + cell(tr("and %1 more").arg(step.omitted), "muted"));
        endTable();
    }

    void writePicture(const QString& name)
    {
        const auto found = std::ranges::find(m_pictures, name, &ReportPicture::name);
        if (found != m_pictures.end())
            m_out += m_tagOf(*found) + tag("p", found->caption, "caption");
    }

    void writeWrongWays(const lab::StepView& step)
    {
        if (step.wrongWays.empty())
            return;
        m_out += tag("h3", tr("Wrong attempts"));
        for (const auto& way : step.wrongWays)
            m_out += tag("p", (way.answer.empty() ? QString() : shownLine(way.answer) + u' ') + shownText(way.said));
    }

    void writeChecks(const lab::StepView& step)
    {
        if (step.checks.empty())
            return;
        m_out += tag("h3", tr("Points"));
        if (step.solved)
            m_out += tag("p", tr("The lab did this step."), "muted");
        if (step.state == lab::StepState::Skipped)
            m_out += tag("p", tr("This step was skipped."), "muted");
        beginTable("points");
        for (const auto& check : step.checks) {
            const bool hasPassed = check.verdict == lab::Verdict::Pass;
            const auto mark = hasPassed               ? QStringLiteral("✔")
                : check.verdict == lab::Verdict::Fail ? QStringLiteral("✖")
                                                      : QStringLiteral("○");
            auto says = QStringLiteral("<b>%1</b>").arg(shownLine(check.title).toHtmlEscaped());
            if (!check.text.empty())
                says += QStringLiteral("<br>") + shownText(check.text).toHtmlEscaped();
            if (check.wrongAnswers > 0)
                says += QStringLiteral("<br>") + tr("Wrong answers before: %1").arg(check.wrongAnswers).toHtmlEscaped();
            row(narrow(mark, hasPassed ? "mark passed" : "mark", 4) + wrapped("td", says) +
                narrow(points(check.earned, check.points), "right", 14));
        }
        endTable();
    }

    const lab::Account& m_account;
    const std::vector<ReportPicture>& m_pictures;
    const PictureTag& m_tagOf;
    QString m_out;
};

} // namespace

QString reportTitle(const lab::Account& account) { return shownLine(account.guide.title); }

QString reportText(const lab::Account& account, const std::vector<ReportPicture>& pictures, const PictureTag& tagOf)
{
    return ReportText(account, pictures, tagOf).write();
}

} // namespace halab::app
