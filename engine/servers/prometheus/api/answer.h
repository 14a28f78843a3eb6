#pragma once

// The envelope of API v1: what a handler answers with, and how it is written.

#include "base/result.h"
#include "host/http/message.h"
#include "prometheus/api/parameters.h"
#include "prometheus/result_json.h"
#include "promql/query.h"

#include <string>
#include <string_view>

namespace halab::prometheus {

enum class ApiErrorType {
    BadData,
    Execution,
    Timeout,
    Canceled,
    Left, ///< the same where the status says that the client has left, as since 2.43
    Internal,
    Unavailable,
    NotFound
};

struct ApiError {
    ApiErrorType type = ApiErrorType::BadData;
    std::string message;
};

/// The JSON of `data`; empty for an answer without a body (204).
using ApiResult = std::expected<std::string, ApiError>;

inline std::unexpected<ApiError> badData(std::string message)
{
    return std::unexpected(ApiError{ApiErrorType::BadData, std::move(message)});
}
/// invalid parameter "NAME": MESSAGE
std::unexpected<ApiError> invalidParameter(std::string_view name, std::string_view message);

/// `annotations`: what annotationFields gave.
http::Response apiResponse(const ApiResult& result, std::string_view annotations = {});

/// As Go's http.Error.
http::Response plainError(int status, std::string_view text);

/// Stands behind the data of a list that was cut.
inline constexpr char truncatedFields[] = R"(,"warnings":["results truncated due to limit"])";

/// What 3.x has to say of a query stands behind its data: `,"warnings":[…],"infos":[…]`, or nothing.
std::string annotationFields(const promql::Annotations& annotations, std::string_view query);

} // namespace halab::prometheus
