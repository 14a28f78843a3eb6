#include "gui/inspector/query/answer_texts.h"

#include "base/i18n.h"
#include "gui/inspector/expression/expression_words.h"
#include "promql/ast.h"
#include "common/lab_time.h"

#include <QCoreApplication>
#include <QLocale>

namespace halab::app {

namespace answer_texts_detail {

struct QueryText {
    Q_DECLARE_TR_FUNCTIONS(AnswerTexts)
};

QString counted(double number) { return QLocale(QString::fromStdString(I18n::language())).toString(number, 'f', 0); }

/// The metrics that the expression names and the node does not have.
QStringList missingMetrics(const QString& expression, const QStringList& metrics)
{
    QStringList missing;
    const auto scanned = scanExpression(expression);
    for (const auto& word : scanned.words) {
        const auto name = expression.mid(word.start, word.length);
        if (word.kind == ExpressionWord::Kind::Metric && !metrics.contains(name) && !missing.contains(name))
            missing << name;
    }
    return missing;
}

const promql::Expr* operandOf(const promql::ExprPtr& expr) { return expr ? &promql::unwrapParens(*expr) : nullptr; }

bool isComparison(const promql::Expr* expr)
{
    const auto* binary = expr ? expr->as<promql::Binary>() : nullptr;
    return binary && promql::isComparison(binary->op) && !binary->returnBool;
}

} // namespace answer_texts_detail

QString summaryText(const QueryAnswer& answer)
{
    namespace detail = answer_texts_detail;
    QString what;
    const auto series = answer.series.size();
    if (answer.type == QueryAnswer::Type::Scalar || answer.type == QueryAnswer::Type::String)
        what = answer.type == QueryAnswer::Type::Scalar ? detail::QueryText::tr("a scalar") : detail::QueryText::tr("a string");
    else
        what = series == 1 ? detail::QueryText::tr("1 series") : detail::QueryText::tr("%1 series").arg(detail::counted(double(series)));
    const auto time = distanceText(answer.evaluationSeconds.value_or(answer.seconds));
    if (!answer.samplesTouched)
        return detail::QueryText::tr("%1 in %2").arg(what, time);
    if (*answer.samplesTouched == 1)
        return detail::QueryText::tr("%1 in %2 from 1 sample").arg(what, time);
    return detail::QueryText::tr("%1 in %2, %3 sample reads").arg(what, time, detail::counted(*answer.samplesTouched));
}

QString detailText(const QueryAnswer& answer)
{
    namespace detail = answer_texts_detail;
    QStringList lines{detail::QueryText::tr("Points in the result: %1").arg(detail::counted(double(answer.points)))};
    if (answer.evaluationSeconds)
        lines << detail::QueryText::tr("Evaluated in %1").arg(distanceText(*answer.evaluationSeconds));
    if (answer.samplesTouched)
        lines << detail::QueryText::tr("Samples read: %1").arg(detail::counted(*answer.samplesTouched));
    if (answer.samplesPeak)
        lines << detail::QueryText::tr("Most samples in memory at once: %1").arg(detail::counted(*answer.samplesPeak));
    lines << detail::QueryText::tr("Total time: %1").arg(distanceText(answer.seconds));
    return lines.join(u'\n');
}

Explanation explainEmpty(const QueryAnswer& answer, const QString& node, const QStringList& metrics)
{
    namespace detail = answer_texts_detail;
    Explanation out;
    out.title = detail::QueryText::tr("No series");
    const auto& expression = answer.question.expression;
    if (!metrics.isEmpty()) {
        const auto missing = detail::missingMetrics(expression, metrics);
        if (!missing.isEmpty()) {
            out.text = detail::QueryText::tr("%1 has no metric named %2.").arg(node, missing.mid(0, 3).join(detail::QueryText::tr(" and ")));
            if (missing.contains(QStringLiteral("ALERTS")))
                out.text += u' ' + detail::QueryText::tr("ALERTS has series only while an alert is pending or firing.");
            else
                out.text += u' ' + detail::QueryText::tr("It appears after the first scrape of a target that has this metric.");
            return out;
        }
    }
    const auto parsed = promql::parseOfAnyRelease(expression.toStdString());
    const auto* expr = detail::operandOf(parsed);
    if (detail::isComparison(expr)) {
        out.text = detail::QueryText::tr("The comparison is false for every series, so none is left. Write bool after the operator to get 0 or 1 instead.");
        return out;
    }
    if (const auto* call = expr ? expr->as<promql::Call>() : nullptr; call && expression.contains(u'[')) {
        out.text = detail::QueryText::tr("No series has enough samples in this range. Functions such as rate need at least two. Try a longer range in the square brackets.");
        return out;
    }
    if (const auto* binary = expr ? expr->as<promql::Binary>() : nullptr; binary && binary->matching) {
        out.text = detail::QueryText::tr("No series on the left matches a series on the right. Two series match when all their labels except the name are the same. With on (…) or ignoring (…) you choose the labels to compare.");
        return out;
    }
    out.text = answer.question.isRange ? detail::QueryText::tr("This is not an error. Either no series has these labels, or none had a sample in this time range.")
                                       : detail::QueryText::tr("This is not an error. Either no series has these labels, or none had a sample in the 5 minutes before this time.");
    return out;
}

Explanation explainError(const QueryAnswer& answer, const QString& node, const lab::NodeView* view)
{
    namespace detail = answer_texts_detail;
    Explanation out{.title = {}, .text = answer.error, .isError = true};
    if (answer.errorType == u"unreachable") {
        using enum lab::NodeState;
        const auto state = view ? view->state : Running;
        const bool paused = state == Paused, up = state == Running || state == Settling;
        const bool down = state == Stopped || state == Killed || state == Failed;
        out.title = (down ? detail::QueryText::tr("%1 is not running")
                : paused  ? detail::QueryText::tr("%1 is paused and does not answer")
                          : detail::QueryText::tr("%1 did not answer"))
                        .arg(node);
        const auto advice = down ? detail::QueryText::tr("Start it and try again.")
            : paused             ? detail::QueryText::tr("Resume it and try again.")
            : up                 ? detail::QueryText::tr("It is running now. Try again.")
                                 : detail::QueryText::tr("Try again when it is running.");
        out.text = advice + u'\n' + answer.error;
        return out;
    }
    if (answer.errorType == u"bad_data")
        out.title = detail::QueryText::tr("This expression cannot be evaluated");
    else if (answer.errorType == u"time")
        out.title = answer.question.isRange ? detail::QueryText::tr("This time range is not valid")
                                            : detail::QueryText::tr("This time is not valid");
    else if (answer.errorType == u"timeout")
        out.title = detail::QueryText::tr("The evaluation took too long");
    else if (answer.errorType == u"canceled")
        out.title = detail::QueryText::tr("The evaluation was cancelled");
    else if (answer.errorType == u"execution")
        out.title = detail::QueryText::tr("The evaluation failed");
    else
        out.title = detail::QueryText::tr("%1 answered with an error").arg(node);
    return out;
}

QList<ExampleExpression> exampleExpressions()
{
    namespace detail = answer_texts_detail;
    return {
        {QStringLiteral("up"), detail::QueryText::tr("Whether each target could be scraped: 1 is yes, 0 is no")},
        {QStringLiteral("ALERTS"), detail::QueryText::tr("Alerts that are pending or firing on this server")},
        {QStringLiteral("count by (job) (up == 1)"), detail::QueryText::tr("How many targets of each job are up")},
        {QStringLiteral("sum by (instance) (rate(prometheus_http_requests_total[1m]))"), detail::QueryText::tr("Requests per second to each Prometheus")},
        {QStringLiteral("alertmanager_cluster_members"), detail::QueryText::tr("How many Alertmanagers each one sees in the cluster")},
        {QStringLiteral("sum by (instance) (alertmanager_notifications_total)"), detail::QueryText::tr("Notifications that each Alertmanager has sent")},
        {QStringLiteral("changes(up[5m])"), detail::QueryText::tr("How often each target went down or came back")},
        {QStringLiteral("time() - process_start_time_seconds"), detail::QueryText::tr("How many seconds each process has been running")},
    };
}

} // namespace halab::app
