#pragma once

// The placeholder certificate and key for redacted configurations. They must be a valid pair, because the servers check
// that they can be loaded. The pair was generated only for this file: nothing trusts it, and it protects nothing.

namespace halab::redact {

inline constexpr char mockCertificate[] = R"(-----BEGIN CERTIFICATE-----
MIIBljCCATugAwIBAgIULJw6CDUOxijJyrxkDqYDfuXApCIwCgYIKoZIzj0EAwIw
HzEdMBsGA1UEAwwUYSBzdGFuZC1pbiBvZiBIQSBMYWIwIBcNMjYxMjIwMDQ1ODA0
WhgPMjEyNjExMjYwNDU4MDRaMB8xHTAbBgNVBAMMFGEgc3RhbmQtaW4gb2YgSEEg
TGFiMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEGFYQeu8OnWUUfcJFBrYxRspO
hGRQFRXpAStvQbC9mS5FOFAsIoPiGMOsKx0lNMF5qRDqyW7BXBYxf+3kqGbOYqNT
MFEwHQYDVR0OBBYEFAZfvcuggLYYIobLm4gcCTsc1mnaMB8GA1UdIwQYMBaAFAZf
vcuggLYYIobLm4gcCTsc1mnaMA8GA1UdEwEB/wQFMAMBAf8wCgYIKoZIzj0EAwID
SQAwRgIhALb+xlrF8l1qqY+dh3Hlr+f1d99ZW4NQ/XKaZtiGHJIjAiEA9aVS6A6d
mZ0YzRXlgmslvBnicDx2F1tXVVUhWRBynWY=
-----END CERTIFICATE-----
)";

inline constexpr char mockKey[] = R"(-----BEGIN PRIVATE KEY-----
MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgghZsBKbtlyo7l5/+
cnQO+sbhtYJoVJNdESlY1titxKmhRANCAAQYVhB67w6dZRR9wkUGtjFGyk6EZFAV
FekBK29BsL2ZLkU4UCwig+IYw6wrHSU0wXmpEOrJbsFcFjF/7eSoZs5i
-----END PRIVATE KEY-----
)";

} // namespace halab::redact
