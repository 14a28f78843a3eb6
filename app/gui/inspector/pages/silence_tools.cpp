#include "gui/inspector/pages/silence_tools.h"

#include "gui/inspector/pages/silence_dialog.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/user_file.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_access.h"
#include "host/world.h"
#include "lab/silence_file.h"

#include <QFileInfo>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

namespace silence_tools {

QString nameOf(const QString& path) { return shownText(QFileInfo(path).fileName()); }

/// Reads the file and checks that it is a list of silences.
Result<std::string> readFile(const QString& path)
{
    auto text = readUserFile(path, lab::silenceFileMax);
    HALAB_TRY(text);
    HALAB_TRY(lab::countSilences(*text));
    return text;
}

} // namespace silence_tools

SilenceTools::SilenceTools(LabAccess& controller, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    auto* buttons = new QWidget(this);
    auto* row = new FlowLayout(buttons, 8, 6); // Wraps if the labels are long.
    m_new = new QPushButton(tr("New silence…"), this);
    m_new->setObjectName(QStringLiteral("newSilence"));
    m_save = new QPushButton(tr("Save…"), this);
    m_save->setObjectName(QStringLiteral("saveSilences"));
    m_import = new QPushButton(tr("Import…"), this);
    m_import->setObjectName(QStringLiteral("importSilences"));
    for (auto* button : {m_new, m_save, m_import})
        row->addWidget(button);
    refuse({});
    column->addWidget(buttons);
    m_said = new WrapLabel(this);
    m_said->setObjectName(QStringLiteral("silencesSaid"));
    m_said->hide();
    column->addWidget(m_said);
    connect(m_new, &QPushButton::clicked, this, &SilenceTools::makeNew);
    connect(m_save, &QPushButton::clicked, this, &SilenceTools::chooseSave);
    connect(m_import, &QPushButton::clicked, this, &SilenceTools::chooseImport);
    const auto applyTheme = [this] { m_new->setIcon(symbolIcon(Symbol::Plus, Theme::instance().colors().text)); };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
}

void SilenceTools::setNode(const QString& node)
{
    if (node == m_node)
        return;
    m_node = node;
    say({});
}

void SilenceTools::refuse(const QString& why)
{
    const auto describe = [&why](QPushButton* button, const QString& about) {
        button->setEnabled(why.isEmpty());
        button->setToolTip(why.isEmpty() ? about : why);
    };
    describe(m_new, {});
    describe(m_save, tr("Save all silences to a file, in the format of amtool silence query -o json"));
    describe(m_import, tr("Import silences from such a file, like amtool silence import"));
}

void SilenceTools::refuseChanges(const QString& why)
{
    for (auto* button : {m_new, m_import}) {
        button->setEnabled(false);
        button->setToolTip(why);
    }
}

QString SilenceTools::said() const { return m_said->text(); }

void SilenceTools::say(const QString& text, bool isError)
{
    setLook(m_said, "role", isError ? QStringLiteral("error") : QStringLiteral("muted"));
    m_said->setText(text);
    m_said->setVisible(!text.isEmpty());
}

void SilenceTools::makeNew()
{
    auto* dialog = new SilenceDialog(m_controller, m_node, window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &SilenceDialog::created, this, &SilenceTools::changed);
    dialog->open();
}

void SilenceTools::chooseSave()
{
    chooseNewFile(this,
        {.title = tr("Save the silences of %1").arg(m_node),
            .kinds = tr("Silences (*.json)"),
            .place = m_folder + QStringLiteral("silences.json")},
        [this](const QString& path) { saveTo(path); });
}

void SilenceTools::chooseImport()
{
    chooseFile(this,
        {.title = tr("Import silences into %1").arg(m_node),
            .kinds = tr("Silences (*.json);;All files (*)"),
            .place = m_folder},
        [this](const QString& path) { importFrom(path); });
}

void SilenceTools::saveTo(const QString& path)
{
    m_folder = QFileInfo(path).path() + u'/';
    const auto heard = [this, path, node = m_node](const LabAccess::Answer& answer) {
        if (node != m_node)
            return;
        const Result<std::string> file = answer.status == 200
            ? lab::silenceFile(answer.body.toStdString())
            : Result<std::string>(fail(ErrorKind::Network, answer.body.toStdString()));
        if (!file)
            return say(tr("%1 did not send its silences: %2").arg(node, shownText(file.error().message)), true);
        const auto written = makeMachineHost()->host().disk().replace(path.toStdString(), *file);
        if (!written)
            return say(tr("Not saved: %1").arg(shownText(written.error().toString())), true);
        handOver(path);
        m_controller.noteOpened(node + QLatin1String(lab::silencesSaved));
        const auto count = int(lab::countSilences(*file).value_or(0));
        const auto name = silence_tools::nameOf(path);
        say(count == 0       ? tr("%1 has no silences, so %2 contains an empty list.").arg(node, name)
                : count == 1 ? tr("1 silence saved to %1.").arg(name)
                             : tr("%1 silences saved to %2.").arg(count).arg(name));
    };
    m_controller.request(m_node, "GET", "/api/v2/silences", {}, this, heard);
}

void SilenceTools::importFrom(const QString& path)
{
    m_folder = QFileInfo(path).path() + u'/';
    const auto file = silence_tools::readFile(path);
    if (!file)
        return say(
            tr("%1 was not imported: %2.").arg(silence_tools::nameOf(path), shownText(file.error().message)), true);
    const auto ask = [this, node = m_node](const http::Request& request, const auto& heard) {
        m_controller.request(node, QByteArray::fromStdString(request.method), QByteArray::fromStdString(request.path),
            QByteArray::fromStdString(request.body), this, [heard](const LabAccess::Answer& answer) {
                if (answer.status == 0)
                    return heard(fail(ErrorKind::Network, answer.body.toStdString()));
                http::Response response;
                response.status = answer.status;
                response.body = answer.body.toStdString();
                heard(std::move(response));
            });
    };
    lab::importSilences(ask, *file, [this, node = m_node](const Result<lab::ImportedSilences>& imported) {
        if (node != m_node)
            return;
        Q_EMIT changed();
        if (!imported)
            return say(tr("%1 did not accept the silences: %2").arg(node, shownText(imported.error().message)), true);
        const auto count = int(imported->count);
        const auto taken = count == 1 ? tr("1 silence imported.") : tr("%1 silences imported.").arg(count);
        if (imported->refused.empty())
            return say(taken);
        say(tr("%1 %2 refused: %3").arg(taken).arg(imported->refused.size()).arg(shownText(imported->refused.front())),
            true);
    });
}

} // namespace halab::app
