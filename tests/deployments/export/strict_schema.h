#pragma once

// Validates YAML against a JSON schema. An undeclared field is an error, as in a Kubernetes API server with strict
// validation. Supports only a subset of JSON Schema: $ref, type, enum, pattern, required, items, anyOf, and the
// keywords for properties. oneOf is treated as anyOf.

#include "base/json.h"
#include "base/regex.h"
#include "base/yaml.h"

#include <QString>

#include <algorithm>
#include <string>

namespace halab::test {

class StrictSchemaValidator {
public:
    /// Creates a validator that resolves "$ref" in `document`. The document must outlive the validator.
    explicit StrictSchemaValidator(const json::Value& document)
        : m_schemaDocument(document)
    {
    }

    /// Returns the first validation error with its line and column, or an empty string if `node` is valid.
    std::string validate(const json::Value& schema, const yaml::Node& node) const
    {
        if (const auto reference = schema["$ref"].text(); !reference.empty())
            return validate(resolveReference(reference), node);
        if (schema["x-kubernetes-preserve-unknown-fields"].boolOr(false) ||
            schema["x-kubernetes-int-or-string"].boolOr(false))
            return {};
        for (const char* keyword : {"oneOf", "anyOf"})
            if (schema[keyword].size() > 0 && schema["type"].isNull())
                return validateAnyOf(schema[keyword], node);
        if (!hasAllowedType(schema["type"], node))
            return formatError(node, "has the wrong type, it is to be " + schema["type"].text("another"));
        if (const auto& values = schema["enum"]; values.size() > 0) {
            bool found = false;
            for (std::size_t i = 0; i < values.size(); ++i)
                found = found || values.at(i).text() == node.scalar;
            if (!found)
                return formatError(node, "is none of the allowed values: " + node.scalar);
        }
        if (const auto pattern = schema["pattern"].text(); !pattern.empty())
            if (const auto regex = Regex::compile(pattern); regex && !regex->matches(node.scalar))
                return formatError(node, node.scalar + " does not fit " + pattern);
        return node.kind == yaml::Node::Kind::Map ? validateMembers(schema, node) : validateItems(schema, node);
    }

private:
    static std::string formatError(const yaml::Node& node, const std::string& message)
    {
        return std::to_string(node.line) + ":" + std::to_string(node.column) + " " + message;
    }

    /// Returns the schema that a reference such as "#/definitions/service" points to.
    const json::Value& resolveReference(const std::string& reference) const
    {
        const json::Value* value = &m_schemaDocument;
        for (const auto& part : QString::fromStdString(reference).mid(2).split('/'))
            value = &(*value)[part.toStdString()];
        return *value;
    }

    std::string validateAnyOf(const json::Value& alternatives, const yaml::Node& node) const
    {
        std::string lastError;
        for (std::size_t i = 0; i < alternatives.size(); ++i)
            if (lastError = validate(alternatives.at(i), node); lastError.empty())
                return {};
        return lastError;
    }

    static bool hasType(const std::string& type, const yaml::Node& node)
    {
        const auto tag = yaml::tagOf(node);
        if (type == "object")
            return node.kind == yaml::Node::Kind::Map || node.isNull();
        if (type == "array")
            return node.kind == yaml::Node::Kind::Sequence;
        if (type == "integer" || type == "number")
            return tag == "!!int" || (type == "number" && tag == "!!float");
        if (type == "boolean")
            return tag == "!!bool";
        return type == "null" ? node.isNull() : tag == "!!str";
    }
    static bool hasAllowedType(const json::Value& type, const yaml::Node& node)
    {
        if (type.isNull())
            return true;
        bool matches = type.string() && hasType(type.text(), node);
        for (std::size_t i = 0; type.array() && i < type.size(); ++i)
            matches = matches || hasType(type.at(i).text(), node);
        return matches;
    }

    std::string validateMembers(const json::Value& schema, const yaml::Node& node) const
    {
        for (std::size_t i = 0; i < schema["required"].size(); ++i)
            if (!node.find(schema["required"].at(i).text()))
                return formatError(node, "lacks " + schema["required"].at(i).text());
        const auto& additionalProperties = schema["additionalProperties"];
        const auto& patterns = schema["patternProperties"];
        for (const auto& [key, value] : node.members) {
            const json::Value* fieldSchema = &schema["properties"][key.scalar];
            for (std::size_t i = 0; fieldSchema->isNull() && patterns.object() && i < patterns.size(); ++i)
                if (Regex::compile((*patterns.object())[i].first)->matches(key.scalar))
                    fieldSchema = &(*patterns.object())[i].second;
            if (fieldSchema->isNull() && additionalProperties.object())
                fieldSchema = &additionalProperties;
            const bool allowsUnknownFields = additionalProperties.boolOr(false) ||
                (schema["properties"].isNull() && patterns.isNull() && additionalProperties.isNull());
            if (fieldSchema->isNull() && !allowsUnknownFields)
                return formatError(key, "unknown field " + key.scalar);
            if (!fieldSchema->isNull())
                if (auto error = validate(*fieldSchema, value); !error.empty())
                    return error;
        }
        return {};
    }

    std::string validateItems(const json::Value& schema, const yaml::Node& node) const
    {
        for (const auto& item : node.items)
            if (auto error = schema["items"].isNull() ? std::string() : validate(schema["items"], item); !error.empty())
                return error;
        return {};
    }

    const json::Value& m_schemaDocument;
};

} // namespace halab::test
