#pragma once

// A source is one way to write a deployment down. Each is a file in sources/ and an entry in the table of source.cpp.

#include "base/result.h"
#include "deploy/deployment.h"
#include "host/disk.h"

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// Files of a user, in UTF-8 with plain line ends. A name is the way from where the user stands ("lab/conf/rules.yml"
/// for the folder "lab", "conf/rules.yml" for "."), so that a terminal and an editor can open it.
struct Files {
    std::map<std::string, std::string> texts;
    std::set<std::string> unread; ///< they are there, but too large, binary, or behind a link that leads away
    std::set<std::string> alone; ///< named by themselves: nobody knows what stands beside them
    std::vector<Gap> gaps = {}; ///< bounds at which looking for more files ended
};

/// A site that may be another way to start the servers of one beside it.
struct Variant {
    std::string family; ///< equal for those that may stand for each other: a folder of compose files, Kubernetes
    std::string file; ///< what a user knows it by
};

/// What was found, and what is still to be read.
struct Reading {
    std::map<std::string, std::string> files; ///< by name, see Files
    std::set<std::string> unread, alone; ///< of Files: a rule file among them, or beside them, is not missing
    std::map<std::string, std::string> variables; ///< of the user's environment, where a source may ask for them; empty
    std::set<std::string> used; ///< files that belong to a deployment already: a prometheus.yml that is mounted
    Deployment deployment;
    std::vector<Error> errors; ///< files that look like a source's, and cannot be read
    std::map<std::string, std::vector<Document>> documents; ///< read once for all sources: ask documentsOf()
    std::map<std::string, Variant> variants; ///< by site
};

struct Source {
    std::string_view name; ///< "compose"
    void (*read)(Reading& reading);
};

/// In the order in which they look: plain configurations are the last, since the others mount them.
std::span<const Source> sources();

/// All files below the paths that may say something about a deployment. Bounded in number and size; links that lead out
/// of a folder are not followed, and hidden folders are left out.
Result<Files> collectFiles(const Disk& disk, const std::vector<std::string>& paths);

/// Adds what files that were named by themselves speak of and that lies in `folder`: rules, templates, what a compose
/// file mounts. Without a folder, whatever they name from where they lie ("../conf"). The bases of a
/// kustomization are added for a folder, too. Returns how many.
std::size_t addNamedFiles(const Disk& disk, const std::optional<std::string>& folder, Files& files);

/// Asks every source, and reads the setups of the servers from their files.
Reading readDeployment(Files files);
Reading readDeployment(std::map<std::string, std::string> texts);

/// Fills in `Server::prometheus` and `Server::alertmanager` where their configuration is at hand.
void readSetups(Deployment& deployment);

/// Makes gaps of the files that are unread or broken. They count for the servers that are described beside them.
void noteUnread(Reading& reading);

/// Why a document is no YAML, with its line; nothing if it is some.
std::optional<Error> faultIn(const Document& document);

/// A text that stands within a file, as a document with places of that file. `indent` columns stand before each line.
Document makeDocument(std::string text, Place place, int indent = 0);

/// A text that is a value in another document, as a ConfigMap has it. The lines of a literal block (|) keep their
/// places; all of a text that is quoted or folded stands where the value does.
Document embeddedDocument(const Document& outer, const yaml::Node& value);

/// A whole file, as a server reads it. Not `known` if it is not at hand.
Document documentOf(Reading& reading, const std::string& name);

/// The documents of a file one by one ("---" stands between them), without empty ones.
const std::vector<Document>& documentsOf(Reading& reading, const std::string& name);

} // namespace halab::deploy
