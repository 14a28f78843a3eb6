// A clang-tidy plugin for .ci/lint. Enabling `halab-own-code` restricts all other checks to declarations outside system
// headers. Findings in system headers are never shown, yet traversing them takes most of the time.

#include <clang-tidy/ClangTidyCheck.h>
#include <clang-tidy/ClangTidyModule.h>
#include <clang-tidy/ClangTidyModuleRegistry.h>
#include <vector>

namespace {

using namespace clang;

class OwnCode : public tidy::ClangTidyCheck {
public:
    using ClangTidyCheck::ClangTidyCheck;

    void registerMatchers(ast_matchers::MatchFinder* finder) override
    {
        finder->addMatcher(ast_matchers::translationUnitDecl(), this); // matched before any of its children
    }

    void check(const ast_matchers::MatchFinder::MatchResult& result) override
    {
        std::vector<Decl*> projectDeclarations;
        for (auto* declaration : result.Context->getTranslationUnitDecl()->decls())
            if (!result.SourceManager->isInSystemHeader(declaration->getLocation()))
                projectDeclarations.push_back(declaration);
        result.Context->setTraversalScope(projectDeclarations);
    }
};

class Module : public tidy::ClangTidyModule {
public:
    void addCheckFactories(tidy::ClangTidyCheckFactories& checks) override
    {
        checks.registerCheck<OwnCode>("halab-own-code");
    }
};

const tidy::ClangTidyModuleRegistry::Add<Module> added("halab", "Keeps the checks out of the system's headers.");

} // namespace
