#include "cluster/design/forms/mail_fields.h"

#include "alertmanager/notify/mail/address.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "cluster/nodes/names.h"

namespace halab::lab {

namespace {

/// Returns a setting of the integration or else of `global`, or nullptr.
const yaml::Node* findMailSetting(const yaml::Node& config, const yaml::Node& integration, const std::string& key)
{
    const auto* own = memberOf(&integration, key);
    return own ? own : memberAt(&config, "global.smtp_" + key);
}

bool isMailSettingOn(const yaml::Node* setting, bool byDefault)
{
    yaml::Complaints ignored{std::string()};
    return setting ? yaml::toBool(*setting, ignored).value_or(byDefault) : byDefault;
}

/// Returns true for the port on which Alertmanager starts with TLS by itself.
bool hasImplicitTlsPort(const yaml::Node& config, const yaml::Node& integration)
{
    const auto* server = findMailSetting(config, integration, "smarthost");
    return server && server->scalar.ends_with(":465");
}

std::string findMailTlsProblem(const FormValues& values)
{
    return formValue(values, "smarthost").ends_with(":465") && formValue(values, mailTlsField) != "implicit"
        ? I18n::tr("Port 465 needs the encryption “TLS at once”.")
        : "";
}

} // namespace

std::string findMailAddressProblem(const std::string& text)
{
    return text.contains("{{") || alertmanager::mail::parseAddressList(text)
        ? ""
        : I18n::tr("Write an address such as ops@example.org. Put commas between several.");
}

std::string findMailServerProblem(const FormValues& values)
{
    const auto server = parseHostAlias(formValue(values, "smarthost"));
    return server && server->port != 0 && server->inside == 0
        ? findMailTlsProblem(values)
        : I18n::tr("Write host:port, as in mail.example.org:587.");
}

std::string readMailTls(const yaml::Node& config, const yaml::Node& integration)
{
    if (isMailSettingOn(
            findMailSetting(config, integration, "force_implicit_tls"), hasImplicitTlsPort(config, integration)))
        return "implicit";
    return isMailSettingOn(findMailSetting(config, integration, "require_tls"), true) ? defaultMailTls : "none";
}

FormField makeMailTlsField(const FormValues& values)
{
    const std::string kind = formValue(values, mailTlsField);
    FormField out{.key = mailTlsField,
        .label = I18n::tr("Encryption"),
        .input = FormField::Input::Choice,
        .choices = {{defaultMailTls, I18n::tr("STARTTLS, usually on port 587")},
            {"implicit", I18n::tr("TLS at once, usually on port 465")},
            {"none", I18n::tr("None, for a relay that you trust")}},
        .problem = findMailTlsProblem(values)};
    if (kind == "none" && !formValue(values, "auth_username").empty())
        out.hint = I18n::tr("Most mail servers accept no password without encryption.");
    return out;
}

Status writeMailTls(edit::YamlEditor& file, const edit::YamlPath& integration, const FormValues& values)
{
    const std::string kind = formValue(values, mailTlsField);
    const auto set = [&](const std::string& key, bool value, bool byDefault) {
        return isMailSettingOn(memberAt(&file.root(), "global.smtp_" + key), byDefault) == value
            ? removeYamlKey(file, integration, key)
            : setYamlSource(file, integration, key, value ? "true" : "false");
    };
    // `require_tls` means STARTTLS. Before 0.31, Alertmanager demands it even inside a TLS connection.
    HALAB_TRY(set("require_tls", kind == defaultMailTls, true));
    return set("force_implicit_tls", kind == "implicit", hasImplicitTlsPort(file.root(), *file.at(integration)));
}

} // namespace halab::lab
