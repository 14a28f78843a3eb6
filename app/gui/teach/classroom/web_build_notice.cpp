#include "gui/teach/classroom/web_build_notice.h"

#include "common/page_folder.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

WebBuildNotice::WebBuildNotice(QWidget* parent)
    : QFrame(parent)
    , m_text(makePlainLabel({}, "", this))
{
    setObjectName(QStringLiteral("pageNotice"));
    setProperty("card", "warning");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 10, 14, 10);
    auto* choose = makePushButton(this, "choosePage", tr("Choose the folder of the web app…"));
    choose->setAutoDefault(false);
    column->addWidget(m_text);
    auto* chooseArchive = makePushButton(this, "choosePageArchive", tr("Choose its archive…"));
    chooseArchive->setAutoDefault(false);
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(choose);
    buttons->addWidget(chooseArchive);
    buttons->addStretch(1);
    column->addLayout(buttons);
    connect(chooseArchive, &QPushButton::clicked, this, [this] {
        chooseFile(this, {.title = tr("Choose the archive of the web app"), .filters = tr("Archives (*.zip)")},
            [this](const QString& path) { setFolder(path); });
    });
    connect(choose, &QPushButton::clicked, this, [this] {
        chooseFolder(this, {.title = tr("Choose the folder of the web app")},
            [this](const QString& folder) { setFolder(folder); });
    });
    hide();
}

void WebBuildNotice::refresh()
{
    if (const auto page = findWebBuild(); !page)
        return showProblem(sanitizeText(page.error().message));
    hide();
}

void WebBuildNotice::setFolder(const QString& folder)
{
    if (const auto saved = saveWebBuildFolder(folder.toStdString()); !saved)
        return showProblem(sanitizeText(saved.error().message));
    hide();
    Q_EMIT folderChanged();
}

void WebBuildNotice::showProblem(const QString& reason)
{
    m_text->setText(tr("Browsers can vote, but the exercises need an installed HA Lab or the web app. %1").arg(reason));
    show();
}

} // namespace halab::app
