#pragma once

// What the tables of the integrations share.

#include "alertmanager/config/schema.h"

#include <string>
#include <string_view>

namespace halab::alertmanager::receiver_schema {

using Complaint = std::optional<std::string>;

Field sendResolved(bool byDefault);
Field http();
Field timeout(); ///< of one request; 0 = none
/// A text with a template by default.
Field templated(const char* key, const char* text);

Complaint required(const Settings& settings, const char* key, const char* message);
Complaint atMostOne(const Settings& settings, const std::string& a, const std::string& b);
/// One of a URL and its file: `one of webhook_url or webhook_url_file must be configured`.
Complaint exactlyOne(const Settings& settings, const std::string& a, const std::string& b);

const Schema& pagerduty();
const Schema& slack();

// Of versions after 0.25.
const Schema& msteams();
const Schema& msteamsV2();
const Schema& incidentio();
const Schema& jira();
const Schema& rocketchat();
const Schema& mattermost();

} // namespace halab::alertmanager::receiver_schema
