#pragma once

// The fields that only the form of an e-mail receiver has: addresses, the mail server, and its kind of TLS.

#include "cluster/design/forms/form_definition.h"
#include "cluster/design/forms/yaml_settings.h"

#include <string>

namespace halab::lab {

inline constexpr char mailTlsField[] = "tls", defaultMailTls[] = "starttls";

/// Returns why Alertmanager could not send with these addresses, or an empty string. Templates pass.
std::string findMailAddressProblem(const std::string& text);
/// Returns why the field `smarthost` is wrong, or does not suit the kind of TLS. Empty if it is fine.
std::string findMailServerProblem(const FormValues& values);

/// Returns the value of `mailTlsField` for an item of `email_configs`. `config` is the whole file.
std::string readMailTls(const yaml::Node& config, const yaml::Node& integration);
FormField makeMailTlsField(const FormValues& values);
Status writeMailTls(edit::YamlEditor& file, const edit::YamlPath& integration, const FormValues& values);

} // namespace halab::lab
