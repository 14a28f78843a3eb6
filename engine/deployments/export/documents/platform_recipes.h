#pragma once

// The parts of RECIPES.md that differ between the export targets.

#include "export/plan.h"

#include <string>

namespace halab::exports {

/// Each member is Markdown, unless it says otherwise.
struct PlatformRecipes {
    std::string apply; ///< Completes the sentence "apply it:".
    std::string addJob; ///< Says where `jobYaml` goes.
    std::string jobYaml = "- job_name: shop\n  static_configs:\n  - targets: ['shop.example.org:9100']\n";
    std::string alertmanagerConfig; ///< Where the routes and receivers are.
    std::string mountSecret = {}; ///< How Alertmanager gets to see the secret file shop-url. Empty if it does anyway.
    std::string secretPath; ///< The path of that file for Alertmanager, as plain text.
    std::string tls, upgrade, replaceMachine; ///< Whole recipes.
};

/// `execPrefix` is as in PlatformCommands.
PlatformRecipes platformRecipesOf(const ExportPlan& plan, const std::string& execPrefix);

} // namespace halab::exports
