#include "gui/inspector/expression/function_help.h"

#include "promql/functions.h"

#include <QCoreApplication>
#include <QHash>

namespace halab::app {

namespace {

struct FunctionText {
    const char* arguments; ///< names, in the order of the table, separated by blanks
    const char* help;
};

struct HelpText {
    Q_DECLARE_TR_FUNCTIONS(FunctionHelp)

public:
    /// Marks a text of a table for translators.
    static constexpr const char* trNoop(const char* text) { return text; }
};

const QHash<QString, FunctionText>& functionTexts()
{
    static const QHash<QString, FunctionText> texts{
        {"abs", {"v", HelpText::trNoop("The absolute value of each sample.")}},
        {"absent", {"v", HelpText::trNoop("1 if no such series exists, otherwise nothing. Use it to alert on missing series.")}},
        {"absent_over_time", {"v", HelpText::trNoop("1 if no series had a sample in the range, otherwise nothing.")}},
        {"acos", {"v", HelpText::trNoop("Arc cosine of each value, in radians.")}},
        {"acosh", {"v", HelpText::trNoop("Inverse hyperbolic cosine of each value.")}},
        {"asin", {"v", HelpText::trNoop("Arc sine of each value, in radians.")}},
        {"asinh", {"v", HelpText::trNoop("Inverse hyperbolic sine of each value.")}},
        {"atan", {"v", HelpText::trNoop("Arc tangent of each value, in radians.")}},
        {"atanh", {"v", HelpText::trNoop("Inverse hyperbolic tangent of each value.")}},
        {"avg_over_time", {"v", HelpText::trNoop("The average of each series over the range.")}},
        {"ceil", {"v", HelpText::trNoop("Each value rounded up to a whole number.")}},
        {"changes", {"v", HelpText::trNoop("How often the value of each series changed in the range.")}},
        {"clamp", {"v min max", HelpText::trNoop("Each value, limited to the range from min to max.")}},
        {"clamp_max", {"v max", HelpText::trNoop("Each value, limited to at most max.")}},
        {"clamp_min", {"v min", HelpText::trNoop("Each value, limited to at least min.")}},
        {"cos", {"v", HelpText::trNoop("Cosine of each value, in radians.")}},
        {"cosh", {"v", HelpText::trNoop("Hyperbolic cosine of each value.")}},
        {"count_over_time", {"v", HelpText::trNoop("How many samples each series has in the range.")}},
        {"day_of_month", {"v", HelpText::trNoop("The day of the month (1 to 31) of each timestamp, in UTC. Default: now")}},
        {"day_of_week", {"v", HelpText::trNoop("The day of the week (0 is Sunday) of each timestamp, in UTC. Default: now")}},
        {"day_of_year", {"v", HelpText::trNoop("The day of the year (from 1) of each timestamp, in UTC. Default: now")}},
        {"days_in_month", {"v", HelpText::trNoop("The number of days in the month of each timestamp, in UTC. Default: now")}},
        {"deg", {"v", HelpText::trNoop("Converts radians to degrees.")}},
        {"delta", {"v", HelpText::trNoop("How much a gauge changed over the range, extrapolated to the ends of the range.")}},
        {"deriv", {"v", HelpText::trNoop("How fast a gauge changes per second, by linear regression.")}},
        {"double_exponential_smoothing", {"v smoothing trend", HelpText::trNoop("The smoothed value of each series, by double exponential smoothing.")}},
        {"exp", {"v", HelpText::trNoop("e to the power of each value.")}},
        {"first_over_time", {"v", HelpText::trNoop("The oldest sample of each series in the range.")}},
        {"floor", {"v", HelpText::trNoop("Each value rounded down to a whole number.")}},
        {"histogram_avg", {"v", HelpText::trNoop("The average of native histograms. Other series are left out.")}},
        {"histogram_count", {"v", HelpText::trNoop("The number of observations in native histograms. Other series are left out.")}},
        {"histogram_fraction", {"lower upper v", HelpText::trNoop("The share of observations between two values, in native histograms.")}},
        {"histogram_quantile", {"quantile buckets", HelpText::trNoop("The quantile of a histogram, computed from its buckets. They need the label le.")}},
        {"histogram_stddev", {"v", HelpText::trNoop("The standard deviation of native histograms. Other series are left out.")}},
        {"histogram_stdvar", {"v", HelpText::trNoop("The variance of native histograms. Other series are left out.")}},
        {"histogram_sum", {"v", HelpText::trNoop("The sum of native histograms. Other series are left out.")}},
        {"holt_winters", {"v smoothing trend", HelpText::trNoop("The smoothed value of each series, by double exponential smoothing.")}},
        {"hour", {"v", HelpText::trNoop("The hour (0 to 23) of each timestamp, in UTC. Default: now")}},
        {"idelta", {"v", HelpText::trNoop("The difference between the last two samples in the range.")}},
        {"increase", {"v", HelpText::trNoop("How much a counter grew over the range. Resets are taken into account.")}},
        {"info", {"v labels", HelpText::trNoop("Adds the labels of the target's info metric to each series. This is target_info, or the metric in the braces.")}},
        {"irate", {"v", HelpText::trNoop("How fast a counter grew per second, between the last two samples in the range.")}},
        {"label_join", {"v target separator source", HelpText::trNoop("Joins the values of several labels and writes them into one label.")}},
        {"label_replace", {"v target replacement source regex", HelpText::trNoop("If the source label matches the regex, writes the replacement ($1, $2, …) into the target label.")}},
        {"last_over_time", {"v", HelpText::trNoop("The newest sample of each series in the range.")}},
        {"ln", {"v", HelpText::trNoop("The natural logarithm of each value.")}},
        {"log10", {"v", HelpText::trNoop("The decimal logarithm of each value.")}},
        {"log2", {"v", HelpText::trNoop("The binary logarithm of each value.")}},
        {"mad_over_time", {"v", HelpText::trNoop("The median absolute deviation of each series over the range.")}},
        {"max_over_time", {"v", HelpText::trNoop("The largest sample of each series in the range.")}},
        {"min_over_time", {"v", HelpText::trNoop("The smallest sample of each series in the range.")}},
        {"minute", {"v", HelpText::trNoop("The minute (0 to 59) of each timestamp, in UTC. Default: now")}},
        {"month", {"v", HelpText::trNoop("The month (1 to 12) of each timestamp, in UTC. Default: now")}},
        {"pi", {"", HelpText::trNoop("The number π.")}},
        {"predict_linear", {"v seconds", HelpText::trNoop("The value that a gauge will have after the given number of seconds, by linear regression.")}},
        {"present_over_time", {"v", HelpText::trNoop("1 for each series that has a sample in the range.")}},
        {"quantile_over_time", {"quantile v", HelpText::trNoop("The quantile (0 to 1) of each series over the range.")}},
        {"rad", {"v", HelpText::trNoop("Converts degrees to radians.")}},
        {"rate", {"v", HelpText::trNoop("How fast a counter grew per second, on average over the range. Resets are taken into account.")}},
        {"resets", {"v", HelpText::trNoop("How often a counter was reset in the range.")}},
        {"round", {"v to", HelpText::trNoop("Each value, rounded to a whole number or to a multiple of the second argument.")}},
        {"scalar", {"v", HelpText::trNoop("The value of a single series, as a number. NaN if there are none or several.")}},
        {"sgn", {"v", HelpText::trNoop("The sign of each value: −1, 0 or 1.")}},
        {"sin", {"v", HelpText::trNoop("Sine of each value, in radians.")}},
        {"sinh", {"v", HelpText::trNoop("Hyperbolic sine of each value.")}},
        {"sort", {"v", HelpText::trNoop("Sorts the series by value, smallest first.")}},
        {"sort_by_label", {"v label", HelpText::trNoop("Sorts the series by the given labels, then by all labels.")}},
        {"sort_by_label_desc", {"v label", HelpText::trNoop("Sorts the series by the given labels, in reverse order.")}},
        {"sort_desc", {"v", HelpText::trNoop("Sorts the series by value, largest first.")}},
        {"sqrt", {"v", HelpText::trNoop("The square root of each value.")}},
        {"stddev_over_time", {"v", HelpText::trNoop("The standard deviation of each series over the range.")}},
        {"stdvar_over_time", {"v", HelpText::trNoop("The variance of each series over the range.")}},
        {"sum_over_time", {"v", HelpText::trNoop("The sum of the samples of each series in the range.")}},
        {"tan", {"v", HelpText::trNoop("Tangent of each value, in radians.")}},
        {"tanh", {"v", HelpText::trNoop("Hyperbolic tangent of each value.")}},
        {"time", {"", HelpText::trNoop("The time of the evaluation, in seconds since 1970.")}},
        {"timestamp", {"v", HelpText::trNoop("The time of each sample, in seconds since 1970.")}},
        {"ts_of_first_over_time", {"v", HelpText::trNoop("The time of the oldest sample in the range.")}},
        {"ts_of_last_over_time", {"v", HelpText::trNoop("The time of the newest sample in the range.")}},
        {"ts_of_max_over_time", {"v", HelpText::trNoop("The time of the largest sample in the range.")}},
        {"ts_of_min_over_time", {"v", HelpText::trNoop("The time of the smallest sample in the range.")}},
        {"vector", {"s", HelpText::trNoop("Turns a number into a series without labels.")}},
        {"year", {"v", HelpText::trNoop("The year of each timestamp, in UTC. Default: now")}},
    };
    return texts;
}

QString translated(const char* text) { return QCoreApplication::translate("FunctionHelp", text); }

QString argumentType(promql::ValueType type)
{
    switch (type) {
    case promql::ValueType::Scalar:
        return QStringLiteral("scalar");
    case promql::ValueType::Vector:
        return QStringLiteral("instant-vector");
    case promql::ValueType::Matrix:
        return QStringLiteral("range-vector");
    case promql::ValueType::String:
        return QStringLiteral("string");
    }
    return {};
}

} // namespace

QString functionSignature(const promql::Function& function)
{
    const auto name = QString::fromStdString(function.name);
    const auto names = QString::fromLatin1(functionTexts().value(name).arguments).split(u' ', Qt::SkipEmptyParts);
    QStringList arguments;
    const auto count = qsizetype(function.argumentTypes.size());
    for (qsizetype i = 0; i < count; ++i) {
        const QString type = argumentType(function.argumentTypes[std::size_t(i)]);
        QString one = i < names.size() ? names[i] + u' ' + type : type;
        const bool optional = function.variadic != 0 && i == count - 1;
        if (optional)
            one = function.variadic < 0 ? one + QStringLiteral(", …") : u'[' + one + u']';
        arguments << one;
    }
    return name + u'(' + arguments.join(QStringLiteral(", ")) + u')';
}

QString functionHelp(const QString& name)
{
    const auto& texts = functionTexts();
    const auto found = texts.find(name);
    return found == texts.end() ? QString() : translated(found->help);
}

const QList<WordHelp>& aggregationWords()
{
    static const auto plain = [](const char* name, const char* help) {
        const auto word = QString::fromLatin1(name);
        return WordHelp{word, word + QStringLiteral(" [by|without (labels)] (v instant-vector)"), translated(help)};
    };
    static const auto with = [](const char* name, const char* parameter, const char* help) {
        const auto word = QString::fromLatin1(name);
        return WordHelp{word, QStringLiteral("%1 [by|without (labels)] (%2, v instant-vector)").arg(word, QLatin1String(parameter)), translated(help)};
    };
    static const QList<WordHelp> words{
        plain("sum", QT_TRANSLATE_NOOP("FunctionHelp", "The sum of the series in each group.")),
        plain("avg", QT_TRANSLATE_NOOP("FunctionHelp", "The average of the series in each group.")),
        plain("count", QT_TRANSLATE_NOOP("FunctionHelp", "The number of series in each group.")),
        plain("min", QT_TRANSLATE_NOOP("FunctionHelp", "The smallest value of each group.")),
        plain("max", QT_TRANSLATE_NOOP("FunctionHelp", "The largest value of each group.")),
        plain("group", QT_TRANSLATE_NOOP("FunctionHelp", "1 for each group.")),
        plain("stddev", QT_TRANSLATE_NOOP("FunctionHelp", "The standard deviation of each group.")),
        plain("stdvar", QT_TRANSLATE_NOOP("FunctionHelp", "The variance of each group.")),
        with("topk", "k scalar", QT_TRANSLATE_NOOP("FunctionHelp", "The k series with the largest values in each group.")),
        with("bottomk", "k scalar", QT_TRANSLATE_NOOP("FunctionHelp", "The k series with the smallest values in each group.")),
        with("quantile", "φ scalar", QT_TRANSLATE_NOOP("FunctionHelp", "The quantile (0 to 1) of the values in each group.")),
        with("count_values", "label string", QT_TRANSLATE_NOOP("FunctionHelp", "Counts the series that have the same value, and writes this value into the label.")),
    };
    return words;
}

const QList<WordHelp>& operatorWords()
{
    static const QList<WordHelp> words{
        {"and", "vector and vector", translated(QT_TRANSLATE_NOOP("FunctionHelp", "The series on the left that match a series on the right."))},
        {"or", "vector or vector", translated(QT_TRANSLATE_NOOP("FunctionHelp", "All series on the left, and those on the right that match none of them."))},
        {"unless", "vector unless vector", translated(QT_TRANSLATE_NOOP("FunctionHelp", "The series on the left that match no series on the right."))},
        {"offset", "selector offset duration", translated(QT_TRANSLATE_NOOP("FunctionHelp", "The value at an earlier time."))},
        {"atan2", "vector atan2 vector", translated(QT_TRANSLATE_NOOP("FunctionHelp", "The angle of a point, in radians."))},
    };
    return words;
}

const QList<WordHelp>& groupingWords()
{
    static const QList<WordHelp> words{
        {"by", "by (labels)", translated(QT_TRANSLATE_NOOP("FunctionHelp", "One group for each combination of these labels."))},
        {"without", "without (labels)", translated(QT_TRANSLATE_NOOP("FunctionHelp", "One group for each combination of all other labels."))},
    };
    return words;
}

const QList<WordHelp>& matchingWords()
{
    static const QList<WordHelp> words{
        {"bool", "vector == bool vector", translated(QT_TRANSLATE_NOOP("FunctionHelp", "The comparison returns 0 or 1 instead of filtering series."))},
        {"on", "on (labels)", translated(QT_TRANSLATE_NOOP("FunctionHelp", "Series match if these labels are equal."))},
        {"ignoring", "ignoring (labels)", translated(QT_TRANSLATE_NOOP("FunctionHelp", "Series match if all other labels are equal."))},
    };
    return words;
}

const QList<WordHelp>& groupModifierWords()
{
    static const QList<WordHelp> words{
        {"group_left", "group_left (labels)", translated(QT_TRANSLATE_NOOP("FunctionHelp", "Several series on the left may match the same one on the right. These labels are copied from it."))},
        {"group_right", "group_right (labels)", translated(QT_TRANSLATE_NOOP("FunctionHelp", "Several series on the right may match the same one on the left. These labels are copied from it."))},
    };
    return words;
}

const QList<WordHelp>& timeWords()
{
    static const QList<WordHelp> words{
        {"start()", "@ start()", translated(QT_TRANSLATE_NOOP("FunctionHelp", "At the start of the chart."))},
        {"end()", "@ end()", translated(QT_TRANSLATE_NOOP("FunctionHelp", "At the end of the chart."))},
    };
    return words;
}

const QList<WordHelp>& durationWords()
{
    static const QList<WordHelp> words{
        {"10s", {}, translated(QT_TRANSLATE_NOOP("FunctionHelp", "10 seconds"))}, {"30s", {}, translated(QT_TRANSLATE_NOOP("FunctionHelp", "30 seconds"))},
        {"1m", {}, translated(QT_TRANSLATE_NOOP("FunctionHelp", "1 minute"))}, {"2m", {}, translated(QT_TRANSLATE_NOOP("FunctionHelp", "2 minutes"))},
        {"5m", {}, translated(QT_TRANSLATE_NOOP("FunctionHelp", "5 minutes"))}, {"15m", {}, translated(QT_TRANSLATE_NOOP("FunctionHelp", "15 minutes"))},
        {"30m", {}, translated(QT_TRANSLATE_NOOP("FunctionHelp", "30 minutes"))}, {"1h", {}, translated(QT_TRANSLATE_NOOP("FunctionHelp", "1 hour"))},
        {"6h", {}, translated(QT_TRANSLATE_NOOP("FunctionHelp", "6 hours"))}, {"1d", {}, translated(QT_TRANSLATE_NOOP("FunctionHelp", "1 day"))},
    };
    return words;
}

} // namespace halab::app
