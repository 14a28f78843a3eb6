#pragma once

// Precompiled header of the libraries and servers: the headers of the lowest layers that most of their sources parse.

#include "base/i18n.h"
#include "base/json.h"
#include "base/text.h"
#include "base/time.h"
#include "base/url.h"
#include "base/yaml.h"
#include "host/host.h"
#include "host/http/client.h"
#include "host/links.h"
#include "host/outbound/client_config.h"
#include "host/world.h"
#include "model/labels.h"
#include "model/matcher.h"
#include "standard.h"

namespace halab::pch {

/// Instantiates the copy and move operations of `T` while the header is precompiled, instead of in every source.
template <class T> void instantiateValue(T& value)
{
    T copy = value;
    T moved = std::move(copy);
    value = moved;
    value = std::move(moved);
}

/// Does the same for the members of Result<T> and std::vector<T> that most sources use.
template <class T> void instantiateContainers(T& value)
{
    Result<T> result = value;
    result = fail(ErrorKind::Internal, {});
    std::vector<T> values{value, *result};
    values.push_back(value);
    values.push_back(std::move(value));
    instantiateValue(values);
}

/// Is never called, so it adds no code. The list follows the repeated instantiations in the -ftime-trace of a build.
inline void instantiateCoreTemplates(std::string& text, json::Value& document, yaml::Node& node, Event& event, Url& url,
    Duration& duration, model::Labels& labels)
{
    instantiateContainers(text);
    instantiateContainers(document);
    instantiateContainers(node);
    instantiateContainers(event);
    instantiateContainers(url);
    instantiateContainers(duration);
    instantiateContainers(labels);
    std::map<std::string, std::string> texts{{text, text}};
    std::map<std::string, std::vector<std::string>> lists;
    std::map<std::string, int> counts;
    std::set<std::string> names{text};
    texts[text] = texts.find(text)->second;
    lists[text].push_back(texts[std::string()]);
    counts[text] = int(names.contains(text));
    names.insert(text);
    names.insert(std::string());
    instantiateValue(texts);
    instantiateValue(lists);
    instantiateValue(names);
    std::ranges::sort(lists[text]);
    Status status = fail(ErrorKind::Internal, text);
    instantiateValue(status);
}

} // namespace halab::pch
