// A plugin of clang-tidy for .ci/lint. With the check `halab-own-code`, all other checks look only at what is declared
// outside the system's headers. Findings in those are never shown, and walking through them takes most of the time.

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
        finder->addMatcher(ast_matchers::translationUnitDecl(), this); // it is matched before all that it holds
    }

    void check(const ast_matchers::MatchFinder::MatchResult& result) override
    {
        std::vector<Decl*> own;
        for (auto* declaration : result.Context->getTranslationUnitDecl()->decls())
            if (!result.SourceManager->isInSystemHeader(declaration->getLocation()))
                own.push_back(declaration);
        result.Context->setTraversalScope(own);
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
