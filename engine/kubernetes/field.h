#pragma once

// One field of a manifest, which may be missing. What is wrong with it is noted in the manner of the API server.

#include "base/yaml.h"

#include <map>
#include <string>
#include <vector>

namespace halab::k8s {

inline constexpr int maxPort = 65535, maxCount = 1'000'000;

struct Mistake {
    int line = 0, column = 0; ///< from 1
    std::string text;
    std::string key = {}; ///< the one that is not known there, if that is the mistake
    std::vector<std::string> known = {}; ///< those that are
};

class Field {
public:
    /// Starts to read a manifest of a lab. Both arguments must outlive this field and all that are derived from it.
    Field(const yaml::Node& root, std::vector<Mistake>& mistakes)
        : m_node(&root)
        , m_place(&root)
        , m_mistakes(&mistakes)
    {
    }

    /// Starts to read a part of a user's deployment; `root` may be nullptr. This accepts the keys that labs cannot
    /// play. It also ignores whether a scalar is quoted, because that is lost in the values of a chart.
    static Field ofDeployment(const yaml::Node* root, std::vector<Mistake>& mistakes);

    bool isForLab() const { return m_isForLab; }
    const yaml::Node& place() const { return *m_place; }
    bool isGiven() const { return m_node != nullptr && !m_node->isNull(); }
    bool isNumber() const { return hasTag("!!int"); }
    Field operator[](const std::string& key) const;

    /// Reports each key of this map that is in neither list. Labs cannot play the keys of the second list.
    void knows(const std::vector<std::string>& keys, const std::vector<std::string>& deploymentKeys = {}) const;
    Field required() const;
    void complain(const std::string& text) const;
    void invalid(const std::string& why) const;

    std::vector<Field> items() const;
    std::string text() const;
    std::vector<std::string> textItems() const;
    std::map<std::string, std::string> texts() const;
    int number(int usual, int min, int max) const;
    /// The first is the usual one.
    std::string choice(const std::vector<std::string>& choices) const;

private:
    bool hasTag(std::string_view tag) const;
    /// False, with a complaint unless it is missing.
    bool is(std::string_view tag, const std::string& wanted) const;

    const yaml::Node* m_node;
    const yaml::Node* m_place; ///< its key, or that of the nearest field around it that is there
    std::string m_path;
    std::vector<Mistake>* m_mistakes;
    bool m_isForLab = true;
};

} // namespace halab::k8s
