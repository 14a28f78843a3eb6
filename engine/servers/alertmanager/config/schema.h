#pragma once

// What a block of the configuration may hold: one table a block, from which it is read, checked,
// filled with defaults and printed. A table has the keys of all releases, each with the version that it came with.
// Tables: schema_common.cpp, schema_http.cpp, schema_receivers.cpp, schema_receivers_later.cpp.

#include "alertmanager/config/config_errors.h"
#include "alertmanager/config/settings.h"
#include "alertmanager/traits.h"
#include "base/yaml.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::alertmanager {

enum class FieldType {
    String,
    Secret,
    Url, ///< http or https with a host
    SecretUrl,
    AnyUrl, ///< of whatever scheme
    TemplateUrl, ///< a secret that may hold a template, and is looked at only without one
    TlsVersion, ///< TLS10 to TLS13
    TracingClient, ///< http or grpc
    FilePath, ///< relative ones are taken from the configuration's folder
    HostPort,
    Bool,
    OptionalBool, ///< printed whenever it was given
    Integer, ///< of 64 bits
    Int, ///< the same, which messages call otherwise
    Unsigned,
    Duration, ///< Prometheus' notation
    GoDuration, ///< Go's notation; kept as its canonical text
    TimeSpan, ///< the same, or nanoseconds as a number; always printed
    Strings,
    FilePaths,
    Secrets,
    Fraction,
    Map, ///< of strings
    SecretLists, ///< lists of secrets by name
    Block, ///< a map with a schema of its own
    ZeroBlock, ///< the same, but dropped when all of it is empty
    TextBlock, ///< the same, or a text, which is then the block's first member
    BlockList,
    NamedBlocks, ///< blocks by names of the user's
    Tree, ///< a map of whatever the file holds
    Anything, ///< whatever the file holds
};

struct Schema;

/// One key. A key that a version changed has an entry for before and one for after.
struct Field {
    const char* key;
    FieldType type = FieldType::String;
    SettingValue byDefault{};
    bool omitEmpty = true;
    const Schema& (*schema)() = nullptr;
    int since = 0; ///< the key came with version 0.`since`; 0 = it is taken by every release
    int until = 0; ///< from version 0.`until` on another entry counts; 0 = this one is the last
    bool isGiven = false; ///< a block that is there, with its defaults, where nobody writes it

    bool isOf(const Traits& traits) const { return traits.isAtLeast(since) && (until == 0 || !traits.isAtLeast(until)); }
};

/// The key as version 0.`version` brought it.
inline Field since(int version, Field field)
{
    field.since = version;
    return field;
}
/// The key as it was before version 0.`version`.
inline Field until(int version, Field field)
{
    field.until = version;
    return field;
}
inline Field given(Field field)
{
    field.isGiven = true;
    return field;
}

struct Schema {
    /// Go's name of the type, for messages.
    const char* goType;
    /// Go's name of a list of them: "[]*config.SlackField"; "" where there is none.
    const char* listType;
    std::vector<Field> fields;
    /// The original's check of this type, after its members were read; may adjust them. A message refuses.
    std::optional<std::string> (*check)(Settings& settings, const Traits& traits) = nullptr;
    /// The original's reader of this type sets its defaults first; others keep what a merged map has set.
    bool startsAnew = false;
    /// The package that has the type since 0.32, where that is no longer `config`: messages name it.
    const char* package = nullptr;
    /// From this version on messages call the type `plain`: it has got a reader of its own. 0 = `goType` holds.
    int plainSince = 0;
};

/// Go's name of a type of this schema (`goType`, `listType`) in a release.
std::string typeName(const Schema& schema, const char* name, const Traits& traits);

/// All fields that the release knows, with their defaults.
Settings defaultSettings(const Schema& schema, const Traits& traits);

/// `folder`: of the configuration file, for FilePath; empty = none.
Settings readSettings(const Schema& schema, const yaml::Node& node, const std::string& folder, ConfigErrors& errors);

/// Block style, every line indented by `indent`; empty if there is nothing to print.
std::string printSettings(const Settings& settings, int indent);

/// Appends a text of several lines or one, as yaml.v2 writes it after "key: " or "- ", and a
/// newline. Further lines are indented by `indent`.
void appendText(std::string& out, std::string_view text, int indent);

/// parseDuration with the complaints of the release: `unknown unit "x" in duration "5x"` since 0.28.
Result<Duration> parseSpan(std::string_view text, const Traits& traits);

/// `unsupported scheme "ftp" for URL`, `missing host for URL`.
std::optional<std::string> checkUrl(std::string_view text);

const Schema& globalSchema();
const Schema& httpSchema();
/// An authorization of http_config, as `bearer_token` and Slack's app tokens mean it.
Settings bearerAuthorization(SettingValue credentials, std::string file, const Traits& traits);
const Schema& headersSchema(); ///< of one entry of http_headers
const Schema& tlsSchema();
// Read, but nothing is sent by them.
const Schema& tracingSchema();
const Schema& eventRecorderSchema();

/// One kind of integration: its key in a receiver ("webhook_configs"), its name in logs ("webhook"), its table.
struct IntegrationKind {
    const char* key;
    const char* type;
    const Schema& (*schema)();
    int since = 0; ///< the version that brought it; 0.25 of ours reads later ones, too (Traits::acceptsNewerIntegrations)

    bool isOf(const Traits& traits) const { return traits.isAtLeast(since) || traits.acceptsNewerIntegrations; }
};

/// In the order of the original's receiver struct, which is that of the canonical print.
const std::vector<IntegrationKind>& integrationKinds();
/// Types in the order of the pipeline's fan-out.
const std::vector<std::string>& fanOutOrder();

} // namespace halab::alertmanager
