#include "gui/shell/menus/language_menu.h"

#include "base/i18n.h"
#include "common/language.h"
#include "gui/kit/widgets/message.h"

#include <QActionGroup>
#include <QCoreApplication>
#include <QMenu>

namespace halab::app {

namespace {

struct LanguageText {
    Q_DECLARE_TR_FUNCTIONS(LanguageMenu)
};

} // namespace

void addLanguageMenu(QMenu& menu, QWidget* window)
{
    auto* languages = menu.addMenu(LanguageText::tr("&Language"));
    languages->setObjectName(QStringLiteral("languages"));
    auto* group = new QActionGroup(languages);
    const auto add = [&](const QString& text, const QString& code) {
        auto* action = group->addAction(languages->addAction(text));
        action->setCheckable(true);
        action->setChecked(code == savedLanguage());
        action->setData(code);
        QObject::connect(action, &QAction::triggered, window, [window, code] {
            saveLanguage(code);
            if (resolveLanguage({}) != QString::fromStdString(I18n::language()))
                showMessageBox(window, LanguageText::tr("Restart HA Lab to see the new language."));
        });
    };
    add(LanguageText::tr("&System language"), {});
    languages->addSeparator();
    for (const auto& language : halab::app::availableLanguages())
        add(language.name, language.code);
    languages->addSeparator();
    languages->addAction(LanguageText::tr("The translations were made by a language model"))->setEnabled(false);
}

} // namespace halab::app
