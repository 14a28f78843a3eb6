#pragma once

// Expands the templates in labels and annotations of alerts, and in consoles.
// Source: Prometheus 2.42 template/template.go, rules/alerting.go (spec §3.9).

#include "base/result.h"
#include "gotemplate/template.h"
#include "model/labels.h"
#include "prometheus/traits.h"
#include "promql/engine.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace halab::prometheus {

/// What the template function `query` asks: an instant query at `t` (milliseconds). Scalars come as a vector of one
/// element without labels (as `asVector` makes them).
using TemplateQuery = std::function<Result<promql::Vector>(std::string_view query, std::int64_t t)>;

/// What an alert's template sees.
struct TemplateData {
    model::Labels labels;         ///< $labels
    model::Labels externalLabels; ///< $externalLabels
    std::string externalUrl;      ///< $externalURL, and the base of graphLink and pathPrefix
    double value = 0;             ///< $value
    TemplateQuery query;          ///< may be empty: then `query` fails
    std::int64_t time = 0;        ///< milliseconds; when `query` is evaluated
    const Traits* release = &defaultRelease(); ///< whose functions and errors
};

/// The templates of one rule, which are expanded for each alert at each evaluation. Each text is parsed once.
class TemplateExpander {
public:
    /// `name`: see expandOrError.
    TemplateExpander(std::string name, const Traits& release);
    TemplateExpander(const TemplateExpander&) = delete;
    TemplateExpander& operator=(const TemplateExpander&) = delete;

    /// What the templates see from now on. Of the same release.
    void show(TemplateData data);
    Result<std::string> expand(std::string_view text);
    /// As the function expandOrError.
    std::string expandOrError(std::string_view text, Error* failure);

private:
    std::string m_name;
    TemplateData m_data;
    gotemplate::Value m_dot; ///< m_data, as a template reads it
    gotemplate::FunctionMap m_functions; ///< they look at m_data
    std::map<std::string, Result<gotemplate::Template>, std::less<>> m_parsed;
};

/// Expands `text` with $labels, $externalLabels, $externalURL and $value defined. `name` stands in error texts
/// (alerts use "__alert_" + rule name).
/// Errors: `error parsing template NAME: …`, `error executing template NAME: …`.
/// A failure becomes the text `<error expanding template: …>`. `failure`, if given, receives it.
std::string expandOrError(const std::string& name, std::string_view text, const TemplateData& data,
    Error* failure = nullptr);

/// Only the parsing, as a configuration check makes it. Error: `template: NAME:1: …`.
Status checkTemplate(const std::string& name, std::string_view text, const Traits& release = defaultRelease());

/// An engine's instant result as `query` needs it: a vector, or a scalar as a vector of one.
Result<promql::Vector> asVector(promql::QueryValue value);

} // namespace halab::prometheus
