#include "deploy/platform_settings.h"

#include "base/gotext.h"
#include "base/text.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <cstdint>
#include <utility>

namespace halab::deploy {

namespace {

/// Splits "1.5g" into 1.5 and "g". The number is 0 if there is none.
std::pair<double, std::string> splitNumberAndUnit(const std::string& text)
{
    const auto end = std::min(text.find_first_not_of("0123456789."), text.size());
    yaml::Node number;
    number.kind = yaml::Node::Kind::Scalar;
    number.scalar = text.substr(0, end);
    yaml::Complaints ignored("");
    return {yaml::toNumber(number, ignored).value_or(0), text.substr(end)};
}

/// Formats a quantity in a canonical way, so that equal amounts give equal texts.
std::string formatQuantity(double amount, bool isCpu)
{
    auto count = std::llround(isCpu ? amount * 1000 : amount);
    if (isCpu)
        return count % 1000 == 0 ? std::to_string(count / 1000) : std::to_string(count) + "m";
    std::string unit;
    for (const char* larger : {"Ki", "Mi", "Gi"})
        if (count % 1024 == 0) {
            count /= 1024;
            unit = larger;
        }
    return std::to_string(count) + unit;
}

void setResource(PlatformSettings& settings, const std::string& key, const std::string& quantity)
{
    if (const auto amount = parseQuantity(quantity); amount && (key.ends_with(".cpu") || key.ends_with(".memory")))
        settings.resources[key] = formatQuantity(*amount, key.ends_with(".cpu"));
    else
        settings.others[key] = goQuote(quantity);
}

} // namespace

std::optional<double> parseQuantity(const std::string& text)
{
    static const std::map<std::string, double> factors{{"m", 1e-3}, {"", 1}, {"k", 1e3}, {"M", 1e6}, {"G", 1e9},
        {"T", 1e12}, {"Ki", 0x1p10}, {"Mi", 0x1p20}, {"Gi", 0x1p30}, {"Ti", 0x1p40}};
    constexpr double amountMax = 1e15;
    const auto [number, unit] = splitNumberAndUnit(text);
    const double amount = factors.contains(unit) ? number * factors.at(unit) : 0;
    return amount > 0 && amount <= amountMax ? std::optional(amount) : std::nullopt;
}

void PlatformSettings::readOption(const std::string& name, const std::string& value)
{
    static const std::map<std::string_view, std::string> keys{{"mem_limit", "limits.memory"},
        {"memory", "limits.memory"}, {"limits.memory", "limits.memory"}, {"MemoryMax", "limits.memory"},
        {"MemoryLimit", "limits.memory"}, {"mem_reservation", "requests.memory"},
        {"memory-reservation", "requests.memory"}, {"reservations.memory", "requests.memory"},
        {"MemoryLow", "requests.memory"}, {"cpus", "limits.cpu"}, {"limits.cpus", "limits.cpu"},
        {"CPUQuota", "limits.cpu"}, {"reservations.cpus", "requests.cpu"}};
    const auto key = keys.find(name);
    if (key == keys.end()) {
        std::string uniqueName = name; // an option may be repeated
        for (int n = 2; !others.try_emplace(uniqueName, goQuote(value)).second; ++n)
            uniqueName = name + " #" + std::to_string(n);
        return;
    }
    const auto [number, unit] = splitNumberAndUnit(value);
    std::string quantity = value.substr(0, value.size() - unit.size());
    if (name == "CPUQuota")
        quantity = std::to_string(std::llround(number * 10)) + "m";
    else if (!unit.empty() && unit != "b" && unit != "B") // Docker and systemd count in powers of 1024
        quantity += {static_cast<char>(std::toupper(static_cast<unsigned char>(unit.front()))), 'i'};
    setResource(*this, key->second, quantity);
}

void PlatformSettings::readKubernetesResources(const yaml::Node& owner)
{
    for (const std::string section : {"requests", "limits"})
        for (const auto& [name, quantity] : stringMapOf(memberOf(memberOf(&owner, "resources"), section)))
            setResource(*this, section + "." + name, quantity);
}

void PlatformSettings::readOthers(const yaml::Node& map, std::string_view modelledKeys, const std::string& prefix)
{
    const auto modelled = splitAt(modelledKeys, ' ');
    for (const auto& [key, value] : map.members)
        if (!std::ranges::contains(modelled, key.scalar))
            others[prefix + key.scalar] = canonicalYaml(value);
}

} // namespace halab::deploy
