#include "prometheus/template/expander.h"

#include "gotemplate/html.h"
#include "prometheus/template/functions.h"

namespace halab::prometheus {

namespace {

/// What stands before the text of every alert's template. (It moves the columns of errors, there as here.)
constexpr std::string_view prelude = "{{$labels := .Labels}}{{$externalLabels := .ExternalLabels}}"
                                     "{{$externalURL := .ExternalURL}}{{$value := .Value}}";

gotemplate::Type alertDataTypeWith(const std::string& valueType)
{
    return {.name = "struct { Labels map[string]string; ExternalLabels map[string]string; ExternalURL string; Value " +
            valueType + " }",
        .kind = gotemplate::Kind::Struct,
        .fields = {"Labels", "ExternalLabels", "ExternalURL", "Value"}};
}

/// Since 2.53 the value may be a histogram.
const gotemplate::Type& alertDataType(const Traits& release)
{
    static const auto number = alertDataTypeWith("float64");
    static const auto anything = [] {
        auto type = alertDataTypeWith("interface {}");
        type.anyField = "Value";
        return type;
    }();
    return release.isAtLeast(v2_53) ? anything : number;
}

gotemplate::Value alertData(const TemplateData& data)
{
    return gotemplate::Value::structure(alertDataType(*data.release),
        {labelMap(data.labels), labelMap(data.externalLabels), gotemplate::Value(data.externalUrl),
            gotemplate::Value(data.value)});
}

std::string withPrelude(std::string_view text) { return std::string(prelude).append(text); }

Result<gotemplate::Template> parse(
    const std::string& name, std::string_view text, const gotemplate::FunctionMap& functions)
{
    auto parsed = gotemplate::Template::parse(name, text, functions);
    if (parsed)
        return parsed;
    return fail(ErrorKind::InvalidInput, "error parsing template " + name + ": " + parsed.error().message);
}

Result<std::string> executeParsed(const std::string& name, const Result<gotemplate::Template>& parsed,
    const gotemplate::Value& data, const gotemplate::FunctionMap& functions, gotemplate::ExecuteOptions options)
{
    HALAB_TRY(parsed);
    auto expanded = parsed->execute(data, functions, options);
    if (expanded)
        return expanded;
    return fail(ErrorKind::InvalidInput, "error executing template " + name + ": " + expanded.error().message);
}

} // namespace

gotemplate::Value labelMap(const model::Labels& labels)
{
    gotemplate::ValueMap map;
    for (const auto& [name, value] : labels)
        map[std::string(name)] = gotemplate::Value(std::string(value));
    return gotemplate::Value::stringMap(std::move(map));
}

Result<std::string> expandWith(const std::string& name, std::string_view text, const gotemplate::Value& data,
    const gotemplate::FunctionMap& functions, gotemplate::ExecuteOptions options)
{
    return executeParsed(name, parse(name, text, functions), data, functions, options);
}

TemplateExpander::TemplateExpander(std::string name, const Traits& release)
    : m_name(std::move(name))
{
    m_data.release = &release;
    m_functions = templateFunctions(m_data);
}

void TemplateExpander::show(TemplateData data)
{
    m_data = std::move(data);
    m_dot = alertData(m_data);
}

Result<std::string> TemplateExpander::expand(std::string_view text)
{
    const auto& release = *m_data.release;
    const gotemplate::ExecuteOptions options{.goRelease = release.isAtLeast(v3_0) ? 26 : release.isAtLeast(v2_53) ? 24 : 19};
    if (text.find("{{") == std::string_view::npos && text.size() < options.outputMax)
        return std::string(text);
    auto parsed = m_parsed.find(text);
    if (parsed == m_parsed.end())
        parsed = m_parsed.emplace(text, parse(m_name, withPrelude(text), m_functions)).first;
    return executeParsed(m_name, parsed->second, m_dot, m_functions, options);
}

std::string TemplateExpander::expandOrError(std::string_view text, Error* failure)
{
    auto expanded = expand(text);
    if (expanded)
        return std::move(*expanded);
    auto message = "<error expanding template: " + expanded.error().message + ">";
    if (failure != nullptr)
        *failure = std::move(expanded).error();
    return message;
}

std::string expandOrError(const std::string& name, std::string_view text, const TemplateData& data, Error* failure)
{
    TemplateExpander expander(name, *data.release);
    expander.show(data);
    return expander.expandOrError(text, failure);
}

Status checkTemplate(const std::string& name, std::string_view text, const Traits& release)
{
    if (text.find("{{") == std::string_view::npos)
        return {};
    TemplateData none;
    none.release = &release;
    const auto parsed = gotemplate::Template::parse(name, withPrelude(text), templateFunctions(none));
    HALAB_TRY(parsed);
    return {};
}

Result<promql::Vector> asVector(promql::QueryValue value)
{
    if (auto* vector = std::get_if<promql::Vector>(&value))
        return std::move(*vector);
    if (const auto* scalar = std::get_if<promql::ScalarValue>(&value))
        return promql::Vector{{{}, {scalar->t, scalar->v}}};
    return fail(ErrorKind::InvalidInput, "query result is not a vector or scalar");
}

} // namespace halab::prometheus
