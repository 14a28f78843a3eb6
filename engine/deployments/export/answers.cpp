// Validates the user's answers to the export questions. The answers end up in shell scripts and configuration files.

#include "base/regex.h"
#include "base/url.h"
#include "base/yaml.h"
#include "cluster/nodes/names.h"
#include "export/target.h"
#include "host/address.h"

namespace halab::exports {

namespace {

Status validateDnsLabel(const std::string& name, std::size_t lengthMax)
{
    static const Regex label = *Regex::compileAnchored("[a-z]([-a-z0-9]*[a-z0-9])?");
    if (name.size() > lengthMax || !label.matches(name))
        return fail(ErrorKind::InvalidInput,
            "enter up to " + std::to_string(lengthMax) +
                " lowercase letters, digits and hyphens, with a letter first and no hyphen last");
    if (yaml::quoteScalar(name) != name)
        return fail(ErrorKind::InvalidInput, "enter another name, because YAML does not read this word as text");
    return {};
}

} // namespace

Status validateExportName(const std::string& name)
{
    constexpr std::size_t lengthMax = 20; // the chart and the operator make much longer names of it
    return validateDnsLabel(name, lengthMax);
}

Status validateNamespace(const std::string& name) { return validateDnsLabel(name, 63); }

Status validateMachineAddress(const std::string& address)
{
    if (lab::isPlainIpAddress(address))
        return {};
    return fail(ErrorKind::InvalidInput, "enter an IP address, such as 192.0.2.11 or 2001:db8::11");
}

bool isSecretFilePath(std::string_view text)
{
    static const Regex path = *Regex::compileAnchored(std::string(exportSecretsFolder) + R"([\w.-]+/\w[\w.-]*)");
    return path.matches(text) && !text.contains("..");
}

Status validateReceiverUrl(const std::string& url)
{
    const auto parsed = parseUrl(url);
    const bool isWeb = parsed && (parsed->scheme == "http" || parsed->scheme == "https") && !parsed->host.empty() &&
        url.find_first_of(" '\"\\\n\r\t") == std::string::npos;
    if (isWeb)
        return {};
    return fail(ErrorKind::InvalidInput, "enter a URL that starts with http:// or https://");
}

} // namespace halab::exports
