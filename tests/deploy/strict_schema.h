#pragma once

// Validates YAML against a JSON schema. A field that the schema does not declare is an error, as in an API server with
// strict validation. Supports the keywords used by the Kubernetes, Prometheus Operator and Compose schemas.

#include "base/json.h"
#include "base/regex.h"
#include "base/yaml.h"

#include <QString>

#include <algorithm>
#include <string>

namespace halab::test {

class StrictSchema {
public:
    /// Creates a validator that resolves "$ref" in `document`, which must outlive it.
    explicit StrictSchema(const json::Value& document)
        : m_document(document)
    {
    }

    /// Returns the first validation error with its line and column, or an empty string if `node` is valid.
    std::string check(const json::Value& schema, const yaml::Node& node) const
    {
        if (const auto reference = schema["$ref"].text(); !reference.empty())
            return check(follow(reference), node);
        if (schema["x-kubernetes-preserve-unknown-fields"].boolOr(false) ||
            schema["x-kubernetes-int-or-string"].boolOr(false))
            return {};
        for (const char* any : {"oneOf", "anyOf"})
            if (schema[any].size() > 0 && schema["type"].isNull())
                return one(schema[any], node);
        if (!isTyped(schema["type"], node))
            return where(node, "has the wrong type, it is to be " + schema["type"].text("another"));
        if (const auto& values = schema["enum"]; values.size() > 0) {
            bool found = false;
            for (std::size_t i = 0; i < values.size(); ++i)
                found = found || values.at(i).text() == node.scalar;
            if (!found)
                return where(node, "is none of the allowed values: " + node.scalar);
        }
        if (const auto pattern = schema["pattern"].text(); !pattern.empty())
            if (const auto regex = Regex::compile(pattern); regex && !regex->matches(node.scalar))
                return where(node, node.scalar + " does not fit " + pattern);
        return node.kind == yaml::Node::Kind::Map ? members(schema, node) : items(schema, node);
    }

private:
    static std::string where(const yaml::Node& node, const std::string& what)
    {
        return std::to_string(node.line) + ":" + std::to_string(node.column) + " " + what;
    }

    /// Returns the schema that a reference such as "#/definitions/service" points to.
    const json::Value& follow(const std::string& reference) const
    {
        const json::Value* value = &m_document;
        for (const auto& part : QString::fromStdString(reference).mid(2).split('/'))
            value = &(*value)[part.toStdString()];
        return *value;
    }

    std::string one(const json::Value& all, const yaml::Node& node) const
    {
        std::string last;
        for (std::size_t i = 0; i < all.size(); ++i)
            if (last = check(all.at(i), node); last.empty())
                return {};
        return last;
    }

    static bool isType(const std::string& type, const yaml::Node& node)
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
    static bool isTyped(const json::Value& type, const yaml::Node& node)
    {
        if (type.isNull())
            return true;
        bool fits = type.string() && isType(type.text(), node);
        for (std::size_t i = 0; type.array() && i < type.size(); ++i)
            fits = fits || isType(type.at(i).text(), node);
        return fits;
    }

    std::string members(const json::Value& schema, const yaml::Node& node) const
    {
        for (std::size_t i = 0; i < schema["required"].size(); ++i)
            if (!node.find(schema["required"].at(i).text()))
                return where(node, "lacks " + schema["required"].at(i).text());
        const auto& others = schema["additionalProperties"];
        const auto& patterns = schema["patternProperties"];
        for (const auto& [key, value] : node.members) {
            const json::Value* known = &schema["properties"][key.scalar];
            for (std::size_t i = 0; known->isNull() && patterns.object() && i < patterns.size(); ++i)
                if (Regex::compile((*patterns.object())[i].first)->matches(key.scalar))
                    known = &(*patterns.object())[i].second;
            if (known->isNull() && others.object())
                known = &others;
            const bool isOpen =
                others.boolOr(false) || (schema["properties"].isNull() && patterns.isNull() && others.isNull());
            if (known->isNull() && !isOpen)
                return where(key, "unknown field " + key.scalar);
            if (!known->isNull())
                if (auto wrong = check(*known, value); !wrong.empty())
                    return wrong;
        }
        return {};
    }

    std::string items(const json::Value& schema, const yaml::Node& node) const
    {
        for (const auto& item : node.items)
            if (auto wrong = schema["items"].isNull() ? std::string() : check(schema["items"], item); !wrong.empty())
                return wrong;
        return {};
    }

    const json::Value& m_document;
};

} // namespace halab::test
