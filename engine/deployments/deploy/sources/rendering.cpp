#include "deploy/sources/rendering.h"

#include "base/i18n.h"
#include "host/standard_input.h"
#include "redact/messages.h"

#include <algorithm>
#include <array>

namespace halab::deploy {

namespace {

/// Indexed by RenderCommand::Tool.
constexpr std::array renderedSuffixes{" <helm template>", " <kustomize build>", " <docker compose config>"};

} // namespace

std::string renderFile(DeploymentInput& input, const std::string& source, const RenderCommand& command)
{
    if (!input.options.render)
        return {};
    auto output = input.options.render(command);
    if (!output) {
        input.errors.push_back(
            {.kind = output.error().kind, .message = redact::redactMessage(output.error().message), .file = source});
        return {};
    }
    // One file can be rendered several times, with different values.
    const std::string suffix = renderedSuffixes.at(static_cast<std::size_t>(command.tool));
    std::string name = source + suffix;
    for (int number = 2; input.files.try_emplace(name, *output).first->second != *output; ++number)
        name = source + " " + std::to_string(number) + suffix;
    input.usedFiles.insert(name);
    return name;
}

bool isRenderedFile(std::string_view name)
{
    return std::ranges::any_of(renderedSuffixes, [&](const char* suffix) { return name.ends_with(suffix); });
}

bool isToolOutput(const DeploymentInput& input, const std::string& name)
{
    const auto file = input.files.find(name);
    const bool isHelmOutput = file != input.files.end() && file->second.starts_with("---\n# Source: ");
    return isHelmOutput || name == standardInputName || isRenderedFile(name);
}

Gap notEmulatedGap(const std::string& feature, const SourceLocation& location, ServerAspect aspect)
{
    return {.reason = Gap::Reason::Skipped,
        .aspect = aspect,
        .location = location,
        .text = formatText(I18n::tr("HA Lab does not apply %1. Use --render, or pass the rendered files."), {feature}),
        .impact = aspect == ServerAspect::Other ? std::optional(AlertingImpact::Delivery) : std::nullopt};
}

} // namespace halab::deploy
