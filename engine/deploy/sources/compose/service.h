#pragma once

// One service of a compose project.

#include "deploy/sources/container.h"
#include "deploy/sources/variables.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::deploy::compose {

/// What the files of a project say beside their services; a later file counts more.
struct Shared {
    struct Entry {
        const yaml::Node* node = nullptr;
        std::string file;
    };
    std::map<std::string, Entry> volumes, networks, configs, secrets;
    std::vector<Gap> gaps; ///< files that they include, and that were not read
};

struct Service {
    std::string name;
    Place place;
    Text image;
    std::string buildContext, dockerfile; ///< of an image that is made here; otherwise empty
    std::optional<std::vector<Text>> entrypoint, command;
    std::map<std::string, Text> environment;
    bool isEnvironmentKnown = true;
    std::vector<Volume> volumes;
    std::vector<Published> published;
    std::map<std::string, std::vector<std::string>> networks; ///< with its other names there
    std::string networkMode, containerName, hostName;
    std::vector<std::pair<std::string, std::string>> hosts; ///< extra_hosts: name, address
    std::map<std::string, std::string> labels;
    bool isLeftOut = false; ///< its profiles are none of those that .env chooses
    std::optional<int> replicas;
    bool isOnEachNode = false; ///< of a Swarm
    Answer isInSwarm = Answer::No; ///< Unknown: it says what both Swarm and compose take
    Place replicasPlace;
    std::string nodes; ///< its constraints in one order: what a Swarm chooses nodes by
    bool isOncePerNode = false; ///< never two of its replicas on one
    std::vector<Gap> gaps;
};

/// What a service is read with.
struct Context {
    Reading* reading = nullptr;
    const Shared* shared = nullptr;
    const Variables* variables = nullptr;
    std::set<std::string>* used = nullptr; ///< the variables that were asked for
    std::string site;
};

/// Reads what `node` of `file` says over what is there, as compose puts files on top of each other.
void readService(const Context& context, const yaml::Node& node, const std::string& file, Service& service);

} // namespace halab::deploy::compose
