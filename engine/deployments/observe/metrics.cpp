#include "observe/metrics.h"

#include "exposition/parser.h"

namespace halab::observe {

ParsedMetrics::ParsedMetrics(std::string_view body, const std::set<std::string_view>& metricNames)
{
    const auto parser = exposition::makeParser(body, exposition::Format::Text, exposition::ParserVersion::V3);
    auto kind = parser->next();
    for (; kind && *kind != exposition::EntryKind::End; kind = parser->next())
        if (*kind == exposition::EntryKind::Series && metricNames.contains(parser->metricName()))
            m_samples[std::string(parser->metricName())].push_back(
                {.labels = parser->labels(), .value = parser->value()});
    m_isComplete = kind.has_value();
}

const std::vector<ParsedMetrics::Sample>& ParsedMetrics::samplesOf(const std::string& name) const
{
    static const std::vector<Sample> none;
    const auto found = m_samples.find(name);
    return found == m_samples.end() ? none : found->second;
}

std::optional<double> ParsedMetrics::firstValue(const std::string& name) const
{
    const auto& samples = samplesOf(name);
    return samples.empty() ? std::nullopt : std::optional(samples.front().value);
}

double ParsedMetrics::sum(const std::string& name) const
{
    double out = 0;
    for (const Sample& sample : samplesOf(name))
        out += sample.value;
    return out;
}

std::map<std::string, double> ParsedMetrics::sumBy(const std::string& label, const std::string& name) const
{
    std::map<std::string, double> out;
    for (const Sample& sample : samplesOf(name))
        out[std::string(sample.labels.get(label))] += sample.value;
    return out;
}

} // namespace halab::observe
