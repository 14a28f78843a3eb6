#pragma once

// Takes the secrets out of a link's files and actions, so that the nodes still read them, and lists what it took.
// All else stays as it is written.

#include "deploy/links/secret_text.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::links {

class Cleaner {
public:
    /// Which comments stay. Nothing can tell whether a word in one is a password.
    enum class Comments {
        None, ///< of somebody's servers
        Plain, ///< of an exercise: plain words, in a file without secrets
    };

    /// Comments that stand in `published` stay in any case.
    explicit Cleaner(Comments comments, std::string published = {});

    std::string file(const std::string& name, const std::string& given);
    /// Of a flag, a label, or a path in a file such as "global.smtp_auth_password"; `key` may be empty.
    std::string value(const std::string& where, const std::string& key, const std::string& text);

    void note(const std::string& where, const std::string& what);
    const std::vector<std::string>& removed() const { return m_removed; } ///< "rules.yml, line 3: password"

private:
    struct Setting;
    class Document;

    std::string setting(const Setting& setting, const std::string& text);
    std::string documents(const std::string& name, const std::string& text);
    std::string withoutComments(const std::string& name, std::string_view text, bool keepsPlain);

    Comments m_comments;
    std::string m_published;
    SecretText m_text;
    std::vector<std::string> m_removed;
};

} // namespace halab::links
