#include "exposition/page_writer.h"

#include "base/gotext.h"

#include <cmath>

namespace halab::exposition {

namespace {

    void appendEscaped(std::string& out, std::string_view text, bool escapeQuotes)
    {
        std::size_t plain = 0; // what needs no escape is copied in one piece
        for (std::size_t i = 0; i < text.size(); ++i) {
            const char c = text[i];
            if (c != '\\' && c != '\n' && (c != '"' || !escapeQuotes))
                continue;
            out += text.substr(plain, i - plain);
            out += '\\';
            out += c == '\n' ? 'n' : c;
            plain = i + 1;
        }
        out += text.substr(plain);
    }

    constexpr std::string_view totalSuffix = "_total";

} // namespace

std::string openMetricsFloat(double value)
{
    std::string text = value == 0 ? "0" : goFormatG(value);
    if (std::isfinite(value) && text.find_first_of("e.") == std::string::npos)
        text += ".0";
    return text;
}

std::string_view PageWriter::familyName(std::string_view name, std::string_view type) const
{
    if (m_format == Format::OpenMetrics && type == "counter" && name.ends_with(totalSuffix))
        name.remove_suffix(totalSuffix.size());
    return name;
}

void PageWriter::head(std::string_view name, std::string_view help, std::string_view typeName)
{
    m_text += "# HELP ";
    m_text += familyName(name, typeName);
    m_text += ' ';
    appendEscaped(m_text, help, m_format == Format::OpenMetrics);
    m_text += '\n';
    type(name, typeName);
}

void PageWriter::type(std::string_view name, std::string_view type)
{
    m_text += "# TYPE ";
    writeName(familyName(name, type));
    m_text += ' ';
    m_text += m_format == Format::OpenMetrics && type == "untyped" ? "unknown" : type;
    m_text += '\n';
}

bool PageWriter::isPlain(std::string_view name) const { return !m_quotesNames || model::isValidMetricName(name); }

void PageWriter::writeName(std::string_view name)
{
    if (isPlain(name)) {
        m_text += name;
        return;
    }
    m_text += '"';
    appendEscaped(m_text, name, true);
    m_text += '"';
}

void PageWriter::label(std::string_view name, std::string_view value, bool isFirst)
{
    m_text += isFirst ? '{' : ',';
    writeName(name);
    m_text += "=\"";
    appendEscaped(m_text, value, true);
    m_text += '"';
}

void PageWriter::value(double value, bool isCount)
{
    m_text += ' ';
    if (m_format == Format::OpenMetrics && isCount)
        m_text += goFormatF(value);
    else if (m_format == Format::OpenMetrics)
        m_text += openMetricsFloat(value);
    else
        m_text += value == 0 ? "0" : goFormatG(value); // also for the negative zero
}

std::string PageWriter::bound(double value) const
{
    return m_format == Format::OpenMetrics ? openMetricsFloat(value) : goFormatG(value);
}

void PageWriter::sample(std::string_view name, const std::vector<std::string>& labelNames, const LabelValues& values,
    double number, std::string_view extraName, std::string_view extraValue, bool isCount)
{
    m_text += name;
    for (std::size_t i = 0; i < labelNames.size(); ++i)
        label(labelNames[i], values[i], i == 0);
    if (!extraName.empty())
        label(extraName, extraValue, labelNames.empty());
    if (!labelNames.empty() || !extraName.empty())
        m_text += '}';
    value(number, isCount);
    m_text += '\n';
}

void PageWriter::sample(
    std::string_view name, const LabelViews& labels, double number, std::optional<std::int64_t> timestamp)
{
    const bool isInside = !isPlain(name);
    if (isInside)
        m_text += '{';
    writeName(name);
    for (std::size_t i = 0; i < labels.size(); ++i)
        label(labels[i].first, labels[i].second, i == 0 && !isInside);
    if (isInside || !labels.empty())
        m_text += '}';
    value(number, false);
    if (timestamp) {
        m_text += ' ';
        m_text += m_format == Format::OpenMetrics ? openMetricsFloat(static_cast<double>(*timestamp) / 1000)
                                                  : std::to_string(*timestamp);
    }
    m_text += '\n';
}

void PageWriter::counter(
    std::string_view name, const std::vector<std::string>& labelNames, const LabelValues& values, double number)
{
    if (m_format == Format::Text || name.ends_with(totalSuffix))
        sample(name, labelNames, values, number);
    else
        sample(std::string(name) + std::string(totalSuffix), labelNames, values, number);
}

void PageWriter::histogram(std::string_view name, const std::vector<std::string>& labelNames, const LabelValues& values,
    const Histogram& histogram)
{
    const std::string base(name), bucket = base + "_bucket";
    const auto count = static_cast<double>(histogram.m_count);
    // All bucket lines are alike up to the bound, so write that part once.
    const std::size_t begin = m_text.size();
    m_text += bucket;
    for (std::size_t i = 0; i < labelNames.size(); ++i)
        label(labelNames[i], values[i], i == 0);
    m_text += labelNames.empty() ? "{le=\"" : ",le=\"";
    const std::string prefix = m_text.substr(begin);
    std::uint64_t cumulated = 0;
    for (std::size_t i = 0; i < histogram.m_bounds.size(); ++i) {
        cumulated += histogram.m_counts[i];
        m_text += bound(histogram.m_bounds[i]);
        m_text += "\"}";
        value(static_cast<double>(cumulated), true);
        m_text += '\n';
        m_text += prefix;
    }
    m_text += "+Inf\"}";
    value(count, true);
    m_text += '\n';
    sample(base + "_sum", labelNames, values, histogram.m_sum);
    sample(base + "_count", labelNames, values, count, {}, {}, true);
}

void PageWriter::summary(
    std::string_view name, const std::vector<std::string>& labelNames, const LabelValues& values, const Summary& summary)
{
    const std::string base(name);
    for (const double q : summary.m_quantiles)
        sample(base, labelNames, values, summary.quantile(q), "quantile", bound(q));
    sample(base + "_sum", labelNames, values, summary.m_sum);
    sample(base + "_count", labelNames, values, static_cast<double>(summary.m_count), {}, {}, true);
}

std::string PageWriter::take()
{
    if (m_format == Format::OpenMetrics)
        m_text += "# EOF\n";
    return std::move(m_text);
}

} // namespace halab::exposition
