#include "prometheus/rules/heartbeat.h"

#include "base/ascii.h"
#include "promql/functions.h"

#include <algorithm>
#include <array>
#include <string>

namespace halab::prometheus {

namespace {

constexpr auto heartbeatNames =
    std::to_array<std::string_view>({"watchdog", "deadmansswitch", "deadmanswitch", "deadman", "heartbeat"});

std::string normalizeAlertName(std::string_view text)
{
    std::string out = lowerAscii(std::string(text));
    std::erase_if(out, [](char c) { return c == '_' || c == '-'; });
    return out;
}

/// Returns whether an alert expression looks like a heartbeat, which fires while the system is healthy. The recognized
/// forms are a plain selector, `… == 1` and `… > 0`. The metric is not examined.
bool firesWhileHealthy(const promql::Expr& expr)
{
    const auto& inner = promql::unwrapParens(expr);
    const auto* comparison = inner.as<promql::Binary>();
    if (comparison == nullptr)
        return inner.as<promql::VectorSelector>() != nullptr;
    const auto* number = promql::unwrapParens(*comparison->right).as<promql::NumberLiteral>();
    return number != nullptr &&
        ((comparison->op == promql::Token::EqualEqual && number->value == 1) ||
            (comparison->op == promql::Token::Greater && number->value == 0));
}

} // namespace

bool isConstant(const promql::Expr& expr)
{
    if (expr.as<promql::VectorSelector>() != nullptr || expr.as<promql::MatrixSelector>() != nullptr)
        return false;
    if (const auto* call = expr.as<promql::Call>()) {
        constexpr std::array<std::string_view, 8> calendarFunctions{
            "hour", "minute", "month", "year", "day_of_month", "day_of_week", "day_of_year", "days_in_month"};
        if (std::ranges::find(calendarFunctions, call->function->name) != calendarFunctions.end())
            return false;
    }
    return std::ranges::all_of(
        promql::childrenOf(expr), [](const promql::ExprPtr* child) { return isConstant(**child); });
}

bool mentionsHeartbeat(std::string_view text)
{
    return std::ranges::any_of(heartbeatNames, [normalized = normalizeAlertName(text)](std::string_view name) {
        return normalized.find(name) != std::string::npos;
    });
}

bool isHeartbeatRule(std::string_view alertName, const promql::Expr* expr)
{
    if (expr == nullptr)
        return std::ranges::find(heartbeatNames, normalizeAlertName(alertName)) != heartbeatNames.end();
    return isConstant(*expr) || (mentionsHeartbeat(alertName) && firesWhileHealthy(*expr));
}

} // namespace halab::prometheus
