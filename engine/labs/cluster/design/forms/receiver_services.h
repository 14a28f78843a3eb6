#pragma once

// The notification services that a receiver's form offers, and their settings.

#include <span>
#include <string_view>

namespace halab::lab {

struct ServiceSetting {
    enum class Type {
        Text,
        MailAddresses,
        MailServer,
        Number,
        PublicUrl, ///< Optional, and refused if it has a secret.
        SecretFile, ///< The path of a file. `example` is the end of the default file's name.
    };

    const char* key; ///< In alertmanager.yml.
    Type type;
    const char* label; ///< Marked for translation.
    const char* example;
    const char* hint = nullptr; ///< Marked for translation.
};

struct ReceiverService {
    std::string_view keyword;
    const char* label; ///< Marked for translation.
    const char* section; ///< Such as "slack_configs".
    std::span<const ServiceSetting> settings;
    const char* initialLines; ///< Further settings of a new receiver, one on each line. May be nullptr.
};

inline constexpr std::string_view heartbeatService = "heartbeat";

std::span<const ReceiverService> receiverServices();

} // namespace halab::lab
