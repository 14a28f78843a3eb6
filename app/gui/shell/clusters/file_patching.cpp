#include "gui/shell/clusters/file_patching.h"

#include "base/i18n.h"
#include "base/text.h"
#include "common/plain_text.h"
#include "convert/deployment_patch.h"
#include "convert/imported_cluster.h"
#include "deploy/paths.h"
#include "gui/kit/platform/async.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/editor/patch_dialog.h"
#include "gui/session/lab_controller.h"
#include "lab/design_state.h"

namespace halab::app {

namespace {

struct PreparedPatch {
    FilePatch patch;
    edit::FileTexts texts; ///< All files of the input, with the patch applied.
};

/// `current` is `opened` with the repairs that the user has chosen.
Result<PreparedPatch> prepareForOpenedFiles(
    const OwnFiles& opened, const OwnFiles& current, const lab::ClusterDesign& design)
{
    auto made = convert::makeDeploymentPatch(current.input(), design);
    HALAB_TRY(made);
    PreparedPatch out{
        .patch = {.folder = opened.folder().toStdString(), .files = {}, .omissions = std::move(made->omissions)},
        .texts = std::move(made->files)};
    out.texts.insert(current.texts().begin(), current.texts().end());
    for (const auto& [name, before] : opened.texts())
        if (out.texts.at(name) != before)
            out.patch.files[name] = {.before = before, .after = out.texts.at(name)};
    return out;
}

/// Prepares the patch of a saved cluster, which has only the paths and the checksums of the user's files.
Result<PreparedPatch> prepareForSavedCluster(const std::string& labFolder, const lab::ClusterDesign& design)
{
    const auto machine = makeMachineHost();
    const auto input = convert::readImportedFiles(machine->host().disk(), labFolder);
    HALAB_TRY(input);
    const auto checksums = machine->host().disk().read(labFolder + "/" + convert::importedChecksumsFileName);
    if (!*input || !checksums)
        return fail(ErrorKind::NotFound,
            I18n::tr("This cluster does not say what your files were when it was opened. Open them again."));
    auto made = convert::makeDeploymentPatch(**input, design);
    HALAB_TRY(made);
    const auto& originals = (*input)->files;
    PreparedPatch out{
        .patch = {.folder = folderOf(originals.begin()->first), .files = {}, .omissions = std::move(made->omissions)},
        .texts = originals};
    for (const auto& [name, text] : originals)
        while (out.patch.folder.size() > 1 && deploy::relativeToFolder(out.patch.folder, name).empty())
            out.patch.folder = folderOf(out.patch.folder);
    for (const auto& [name, text] : made->files) {
        // The patch would take back what somebody else has changed.
        if (!convert::isImportedText(*checksums, originals.at(name)))
            return fail(ErrorKind::InvalidInput,
                formatText(I18n::tr("%1 has changed since this cluster was opened. Open your files again."), {name}));
        out.patch.files[std::string(deploy::relativeToFolder(out.patch.folder, name))] = {
            .before = originals.at(name), .after = text};
        out.texts[name] = text;
    }
    return out;
}

} // namespace

FilePatching::FilePatching(LabController& controller, ClusterPanel& panel)
    : QObject(&panel)
    , m_controller(controller)
    , m_panel(panel)
{
}

void FilePatching::start()
{
    const auto opened = m_panel.openedFiles(), current = m_panel.start().files;
    const std::string folder = m_controller.options().labFolder;
    const auto remember = [this, opened, folder](const edit::FileTexts& texts) {
        (void)makeMachineHost()->host().disk().replace( // without it, the next patch is refused
            folder + "/" + convert::importedChecksumsFileName, convert::formatImportedChecksums(texts));
        if (auto files = opened ? opened->withTexts(texts) : fail(ErrorKind::NotFound, {}))
            m_panel.setOpenedFiles(std::make_shared<OwnFiles>(std::move(*files)));
        Q_EMIT statusMessage(tr("Your files are changed."));
    };
    const auto show = [this, remember](const Result<PreparedPatch>& prepared) {
        if (!prepared)
            return Q_EMIT statusMessage(sanitizeText(prepared.error().toString()));
        auto* dialog = new PatchDialog(prepared->patch, m_panel.window());
        connect(dialog, &PatchDialog::applied, this, [remember, texts = prepared->texts] { remember(texts); });
        dialog->open();
    };
    m_controller.fetchDesign(this, [=, this](const lab::DesignState& state) {
        runAsync(
            this,
            [opened, current, folder, design = state.design] {
                return opened ? prepareForOpenedFiles(*opened, *current, design)
                              : prepareForSavedCluster(folder, design);
            },
            show);
    });
}

} // namespace halab::app
