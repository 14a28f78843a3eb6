// Parses and validates the body of POST /silences.

#include "alertmanager/api/member_reader.h"
#include "alertmanager/api/models.h"
#include "alertmanager/records.h"

#include <map>

namespace halab::alertmanager::api {

namespace {

/// Parses the matcher at `index` of a silence. Reports a decoding error in `error`, and the path of a missing required
/// field in `missingField`. Neither is overwritten if it is already set. Among several missing fields, the first in
/// alphabetical order is reported.
pb::Matcher readMatcher(
    const JsonValue& value, const Traits& traits, std::size_t index, std::string& error, std::string& missingField)
{
    const auto jsonPath = "Silence.matchers." + std::to_string(index);
    pb::Matcher matcher;
    if (!value.isNull() && !value.isObject()) {
        if (error.empty())
            error = "json: cannot unmarshal " + goKindName(value) + " into " +
                (traits.usesJsonV2 ? jsonPath : "Go struct field Silence.matchers") + " of type models.Matcher";
        return matcher;
    }
    MemberReader reader(traits, traits.usesJsonV2 ? jsonPath : "Matcher.matchers");
    bool isEqual = true, isRegex = false;
    std::map<std::string_view, bool> present{{"isRegex", false}, {"name", false}, {"value", false}};
    value.forEachMember([&](std::string_view name, const JsonValue& member) {
        if (reader.matchField(name, "isEqual")) {
            reader.read(member, isEqual);
        } else if (reader.matchField(name, "isRegex")) {
            reader.read(member, isRegex);
            present["isRegex"] = !member.isNull();
        } else if (reader.matchField(name, "name")) {
            reader.read(member, *matcher.mutable_name());
            present["name"] = !member.isNull();
        } else if (reader.matchField(name, "value")) {
            reader.read(member, *matcher.mutable_pattern());
            present["value"] = !member.isNull();
        }
    });
    matcher.set_type(isRegex ? (isEqual ? pb::Matcher::REGEXP : pb::Matcher::NOT_REGEXP)
                             : (isEqual ? pb::Matcher::EQUAL : pb::Matcher::NOT_EQUAL));
    if (error.empty())
        error = reader.error();
    for (const auto& [field, isPresent] : present)
        if (!isPresent && missingField.empty())
            missingField = "matchers." + std::to_string(index) + "." + std::string(field);
    return matcher;
}

/// Parses a posted silence, and records the first error and which fields are present.
struct SilenceParser {
    explicit SilenceParser(const Traits& releaseTraits)
        : traits(releaseTraits)
    {
    }

    void read(const JsonValue& value);
    void readMatchers(const JsonValue& value);

    const Traits& traits;
    pb::Silence silence;
    std::string error, missingMatcherField;
    /// Maps each field name in the silence's JSON to true if that field has a non-null value.
    std::map<std::string_view, bool> present;
    std::size_t matcherCount = 0;
};

void SilenceParser::readMatchers(const JsonValue& value)
{
    if (!value.isNull() && !value.isArray() && error.empty())
        error = "json: cannot unmarshal " + goKindName(value) +
            " into Go struct field Silence.matchers of type models.Matchers";
    silence.clear_matchers();
    missingMatcherField.clear();
    matcherCount = 0;
    value.forEachItem([&](const JsonValue& item) {
        *silence.add_matchers() = readMatcher(item, traits, matcherCount++, error, missingMatcherField);
    });
}

void SilenceParser::read(const JsonValue& value)
{
    MemberReader idReader(traits, "");
    value.forEachMember([&](std::string_view name, const JsonValue& member) {
        if (idReader.matchField(name, "id"))
            idReader.read(member, *silence.mutable_id());
    });
    error = idReader.error();
    MemberReader reader(traits, "Silence");
    std::vector<model::Labels::View> annotations;
    ZonedTime startsAt, endsAt;
    const auto readField = [&](const JsonValue& member, const char* field) {
        const std::string_view name = field;
        present[name] = !member.isNull();
        if (name == "annotations")
            reader.read(member, annotations);
        else if (name == "comment")
            reader.read(member, *silence.mutable_comment());
        else if (name == "createdBy")
            reader.read(member, *silence.mutable_created_by());
        else if (name == "endsAt")
            reader.read(member, endsAt);
        else if (name == "startsAt")
            reader.read(member, startsAt);
        else
            readMatchers(member);
        if (error.empty())
            error = reader.error();
    };
    value.forEachMember([&](std::string_view name, const JsonValue& member) {
        for (const char* field : {"annotations", "comment", "createdBy", "endsAt", "matchers", "startsAt"})
            if ((traits.hasSilenceAnnotations || field != std::string_view("annotations")) &&
                reader.matchField(name, field))
                return readField(member, field);
    });
    std::map<std::string_view, std::string_view> merged;
    for (const auto& [name, text] : annotations)
        merged[name] = text;
    for (const auto& [name, text] : merged) {
        auto* annotation = silence.add_annotations();
        annotation->set_name(std::string(name));
        annotation->set_value(std::string(text));
    }
    *silence.mutable_ends_at() = toTimestamp(endsAt.instant);
    *silence.mutable_starts_at() = toTimestamp(startsAt.instant);
}

} // namespace

Checked<pb::Silence> readSilence(std::string_view text, const Traits& traits, bool* annotationsGiven)
{
    const JsonBody body(text, traits);
    if (auto errorResponse = validateBody(body, "silence"))
        return std::unexpected(std::move(*errorResponse));
    const auto& value = body.value();
    if (!value.isNull() && !value.isObject())
        return std::unexpected(parseError("silence",
            "json: cannot unmarshal " + goKindName(value) +
                R"( into Go value of type struct { ID string "json:\"id,omitempty\"" })"));
    SilenceParser parser(traits);
    parser.read(value);
    if (!parser.error.empty())
        return std::unexpected(parseError("silence", parser.error));
    for (const char* key : {"comment", "createdBy", "endsAt", "matchers"})
        if (!parser.present[key])
            return missingFieldError(key);
    if (parser.matcherCount == 0)
        return std::unexpected(validationError(tooFewItems, "matchers in body should have at least 1 items"));
    if (!parser.missingMatcherField.empty())
        return missingFieldError(parser.missingMatcherField);
    if (!parser.present["startsAt"])
        return missingFieldError("startsAt");
    if (annotationsGiven)
        *annotationsGiven = parser.present["annotations"];
    return std::move(parser.silence);
}

} // namespace halab::alertmanager::api
