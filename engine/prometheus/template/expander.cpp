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
    return release.knows(253) ? anything : number;
}

gotemplate::Value labelMap(const model::Labels& labels)
{
    gotemplate::ValueMap map;
    for (const auto& [name, value] : labels)
        map[std::string(name)] = gotemplate::Value(std::string(value));
    return gotemplate::Value::stringMap(std::move(map));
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

} // namespace

Result<std::string> expandWith(const std::string& name, std::string_view text, const gotemplate::Value& data,
    const gotemplate::FunctionMap& functions, gotemplate::ExecuteOptions options)
{
    const auto parsed = parse(name, text, functions);
    HALAB_TRY(parsed);
    auto expanded = parsed->execute(data, functions, options);
    if (expanded)
        return expanded;
    return fail(ErrorKind::InvalidInput, "error executing template " + name + ": " + expanded.error().message);
}

Result<std::string> expandTemplate(const std::string& name, std::string_view text, const TemplateData& data)
{
    const auto& release = *data.release;
    return expandWith(name, withPrelude(text), alertData(data), templateFunctions(data),
        {.goRelease = release.knows(300) ? 26 : release.knows(253) ? 24 : 19});
}

std::string expandOrError(const std::string& name, std::string_view text, const TemplateData& data, Error* failure)
{
    auto expanded = expandTemplate(name, text, data);
    if (expanded)
        return std::move(*expanded);
    auto message = "<error expanding template: " + expanded.error().message + ">";
    if (failure != nullptr)
        *failure = std::move(expanded).error();
    return message;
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
