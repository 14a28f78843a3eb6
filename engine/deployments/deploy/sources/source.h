#pragma once

// Loads the user's files and reads a Deployment from them. A source is the reader for one deployment format; each has a
// file in sources/ and an entry point in readers.h.

#include "base/result.h"
#include "deploy/deployment.h"
#include "host/disk.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// A call of a tool that turns the user's files into plain manifests or into one Compose file.
struct RenderCommand {
    enum class Tool { Helm, Kustomize, Compose };

    Tool tool = Tool::Helm;
    std::vector<std::string> arguments; ///< What follows `helm template`, `kustomize build` or `docker compose`.
    std::string standardInput = {};
    std::string folder = {}; ///< The folder that paths in the output should be relative to.
};

/// The user's choices about how the files are read.
struct ReadOptions {
    /// Runs a command and returns its output. If it is not set, the readers emulate the tools.
    std::function<Result<std::string>(const RenderCommand&)> render = {};
    std::string deploymentName = {}; ///< The deployment to take if the files hold several. Empty for the best one.
    std::string command = "halab drill"; ///< The command that messages suggest running again with other flags.
    std::string arguments = "PATH"; ///< The arguments of `command` that name the input, quoted for a shell.
};

/// The user's files, as UTF-8 with LF line endings. Paths start from the user's working directory ("lab/conf/rules.yml"
/// for the folder "lab", "conf/rules.yml" for "."), so a terminal or editor can open them.
struct InputFiles {
    /// File contents by path.
    std::map<std::string, std::string> texts;
    /// Files that exist but are too large, binary, or behind a link that leaves the folder.
    std::set<std::string> unread;
    /// Files given individually rather than by folder, so their sibling files are unknown.
    std::set<std::string> individualFiles;
    std::vector<Gap> gaps = {}; ///< Reports each limit that stopped the search for files, leaving the input incomplete.
    ReadOptions options = {};
};

/// Marks a site as a possible alternative to other sites. For example, two compose files may deploy the same servers in
/// different ways. A site is a Compose project, a cluster or a set of machines.
struct DeploymentVariant {
    /// A key shared by deployments that may be alternatives to each other. The compose files of one folder share a key,
    /// and so do all Kubernetes deployments.
    std::string family;
    std::string file; ///< The file that the user starts or applies. Empty for loose manifests.
};

/// The state shared by the readers of all deployment formats. It holds the input files and the deployment that has been
/// built so far.
struct DeploymentInput {
    /// The contents of the user's files, keyed by path from the user's working directory.
    std::map<std::string, std::string> files;
    /// `unread` lists files that exist but were not read. `individualFiles` lists files that were given without their
    /// folder, so their sibling files are unknown. Both are copied from InputFiles, to avoid wrongly reporting a rule
    /// file as missing.
    std::set<std::string> unread, individualFiles;
    /// Input files that the reader of a deployment format has already used, such as a prometheus.yml that a Compose
    /// service mounts.
    std::set<std::string> usedFiles;
    Deployment deployment;
    std::vector<Error> errors; ///< Errors in files that appear to have a supported format.
    /// A cache of the parsed documents of each input file, shared by the readers of all deployment formats. Access it
    /// through documentsOf().
    std::map<std::string, std::vector<SourceDocument>> documents;
    /// The sites that may be alternative ways to deploy the same servers, by site name. A site is a Compose project, a
    /// cluster or a set of machines.
    std::map<std::string, DeploymentVariant> variants;
    ReadOptions options = {};
};

/// The site of all servers for which only a configuration file was found.
inline constexpr char standaloneSite[] = "configurations";

/// Loads the files under `paths` that may describe a deployment, up to limits on number and size. Skips hidden folders
/// and links that lead out of a folder. The path "-" is standard input.
Result<InputFiles> collectFiles(const Disk& disk, const std::vector<std::string>& paths);

/// Loads the files that `files` refers to, adds them to `files`, and returns how many were added. This covers the bases
/// of all kustomizations. For individually opened files, it also covers references such as rules, templates and Compose
/// mounts. If `folder` is set, loads only paths inside that folder. Otherwise also follows relative paths such as
/// "../conf".
std::size_t addReferencedFiles(const Disk& disk, const std::optional<std::string>& folder, InputFiles& files);

/// Finds the servers in `files` by running the reader of every deployment format, such as Compose and Kubernetes. Then
/// parses the servers' configurations.
DeploymentInput readDeployment(InputFiles files);
DeploymentInput readDeployment(std::map<std::string, std::string> texts);
/// Reads `input` again, with `texts` in place of its files.
DeploymentInput rereadDeployment(const DeploymentInput& input, std::map<std::string, std::string> texts);

/// Returns the file that the user starts or applies to get `server`, such as its kustomization.
const std::string& entryFileOf(const DeploymentInput& input, const DeployedServer& server);

/// Fills in DeployedServer::prometheus and DeployedServer::alertmanager for servers whose configuration is available.
void readSetups(Deployment& deployment);

/// Records missing information (a Gap) for files that were not read, are invalid or contain placeholders. Each gap goes
/// to the affected servers that are defined near the file. An unreadable file that affects no server is recorded on the
/// deployment.
void addUnreadFileGaps(DeploymentInput& input);

/// Returns the document's YAML syntax error with its line, or std::nullopt if it is valid.
std::optional<Error> findYamlError(const SourceDocument& document);

/// Parses `text`, which starts at `location` in a file and is indented there by `indent` columns. Node positions refer
/// to that file.
SourceDocument makeDocument(std::string text, SourceLocation location, int indent = 0);

/// Parses a string value of `outer` as its own document, as in a ConfigMap. Lines of a literal block (|) retain their
/// positions; all nodes of a quoted or folded string get the position of `value`.
SourceDocument embeddedDocument(const SourceDocument& outer, const yaml::Node& value);

/// Returns an entire input file as one document, as a server reads it. `known` is false if the file is not available.
SourceDocument documentOf(DeploymentInput& input, const std::string& name);
/// Returns a file of a server whose content is not available. `location` is where it is mounted.
ServerFile unknownFile(std::string path, const SourceLocation& location = {});

/// Returns true if the input file `name` has a YAML extension, or if the user has named it or piped it in.
bool mayHoldYaml(const DeploymentInput& input, const std::string& name);

/// Returns the non-empty YAML documents in `text`, which "---" separates. `name` is the file that holds `text`.
std::vector<SourceDocument> splitDocuments(const std::string& text, const std::string& name);

/// Returns splitDocuments() of an input file. The result is cached.
const std::vector<SourceDocument>& documentsOf(DeploymentInput& input, const std::string& name);

} // namespace halab::deploy
