// Parses and validates the body of POST /silences.

#include "alertmanager/api/member_reader.h"
#include "alertmanager/api/models.h"
#include "alertmanager/records.h"

#include <map>

namespace halab::alertmanager::api {

namespace {

/// Parses the matcher at `index` of a silence. Sets `error` and `missingField` unless they are already set. Among
/// several missing fields, the first in alphabetical order is reported.
pb::Matcher readMatcher(
    const JsonValue& value, const Traits& traits, std::size_t index, std::string& complaint, std::string& missing)
{
    const auto place = "Silence.matchers." + std::to_string(index);
    pb::Matcher matcher;
    if (!value.isNull() && !value.isObject()) {
        if (complaint.empty())
            complaint = "json: cannot unmarshal " + goKind(value) + " into " +
                (traits.readsJsonV2 ? place : "Go struct field Silence.matchers") + " of type models.Matcher";
        return matcher;
    }
    MemberReader reader(traits, traits.readsJsonV2 ? place : "Matcher.matchers");
    bool isEqual = true, isRegex = false;
    std::map<std::string_view, bool> given{{"isRegex", false}, {"name", false}, {"value", false}};
    value.eachMember([&](std::string_view name, const JsonValue& member) {
        if (reader.isAt(name, "isEqual")) {
            reader.read(member, isEqual);
        } else if (reader.isAt(name, "isRegex")) {
            reader.read(member, isRegex);
            given["isRegex"] = !member.isNull();
        } else if (reader.isAt(name, "name")) {
            reader.read(member, *matcher.mutable_name());
            given["name"] = !member.isNull();
        } else if (reader.isAt(name, "value")) {
            reader.read(member, *matcher.mutable_pattern());
            given["value"] = !member.isNull();
        }
    });
    matcher.set_type(isRegex ? (isEqual ? pb::Matcher::REGEXP : pb::Matcher::NOT_REGEXP)
                             : (isEqual ? pb::Matcher::EQUAL : pb::Matcher::NOT_EQUAL));
    if (complaint.empty())
        complaint = reader.complaint();
    for (const auto& [field, isGiven] : given)
        if (!isGiven && missing.empty())
            missing = "matchers." + std::to_string(index) + "." + std::string(field);
    return matcher;
}

/// Parses a posted silence, and records the first error and which fields are present.
struct SilenceReading {
    explicit SilenceReading(const Traits& knownTraits)
        : traits(knownTraits)
    {
    }

    void read(const JsonValue& value);
    void readMatchers(const JsonValue& value);

    const Traits& traits;
    pb::Silence silence;
    std::string complaint, missingOfMatcher;
    std::map<std::string_view, bool> given; ///< For each field name, whether it has a non-null value.
    std::size_t matchers = 0;
};

void SilenceReading::readMatchers(const JsonValue& value)
{
    if (!value.isNull() && !value.isArray() && complaint.empty())
        complaint = "json: cannot unmarshal " + goKind(value) +
            " into Go struct field Silence.matchers of type models.Matchers";
    silence.clear_matchers();
    missingOfMatcher.clear();
    matchers = 0;
    value.eachItem([&](const JsonValue& one) {
        *silence.add_matchers() = readMatcher(one, traits, matchers++, complaint, missingOfMatcher);
    });
}

void SilenceReading::read(const JsonValue& value)
{
    MemberReader outer(traits, "");
    value.eachMember([&](std::string_view name, const JsonValue& member) {
        if (outer.isAt(name, "id"))
            outer.read(member, *silence.mutable_id());
    });
    complaint = outer.complaint();
    MemberReader reader(traits, "Silence");
    std::vector<model::Labels::View> annotations;
    ZonedTime startsAt, endsAt;
    const auto take = [&](const JsonValue& member, const char* field) {
        const std::string_view name = field;
        given[name] = !member.isNull();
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
        if (complaint.empty())
            complaint = reader.complaint();
    };
    value.eachMember([&](std::string_view name, const JsonValue& member) {
        for (const char* field : {"annotations", "comment", "createdBy", "endsAt", "matchers", "startsAt"})
            if ((traits.hasSilenceAnnotations || field != std::string_view("annotations")) && reader.isAt(name, field))
                return take(member, field);
    });
    std::map<std::string_view, std::string_view> united;
    for (const auto& [name, text] : annotations)
        united[name] = text;
    for (const auto& [name, text] : united) {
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
    if (auto refusal = refusalOf(body, "silence"))
        return tl::unexpected(std::move(*refusal));
    const auto& value = body.value();
    if (!value.isNull() && !value.isObject())
        return tl::unexpected(parseError("silence",
            "json: cannot unmarshal " + goKind(value) +
                R"( into Go value of type struct { ID string "json:\"id,omitempty\"" })"));
    SilenceReading reading(traits);
    reading.read(value);
    if (!reading.complaint.empty())
        return tl::unexpected(parseError("silence", reading.complaint));
    for (const char* key : {"comment", "createdBy", "endsAt", "matchers"})
        if (!reading.given[key])
            return missing(key);
    if (reading.matchers == 0)
        return tl::unexpected(validationError(tooFewItems, "matchers in body should have at least 1 items"));
    if (!reading.missingOfMatcher.empty())
        return missing(reading.missingOfMatcher);
    if (!reading.given["startsAt"])
        return missing("startsAt");
    if (annotationsGiven)
        *annotationsGiven = reading.given["annotations"];
    return std::move(reading.silence);
}

} // namespace halab::alertmanager::api
